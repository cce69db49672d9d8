// The compiler records each embedded file as a dependency, so an edit needs no further step.
#include "CTexts.h"

#pragma clang diagnostic ignored "-Wc23-extensions"

const unsigned char *const anomalies_articles = (const unsigned char[]){
#embed "Files/articles/anomalies.md" suffix(, 0)
};

const unsigned char *const budgets_articles = (const unsigned char[]){
#embed "Files/articles/budgets.md" suffix(, 0)
};

const unsigned char *const checks_articles = (const unsigned char[]){
#embed "Files/articles/checks.md" suffix(, 0)
};

const unsigned char *const engines_articles = (const unsigned char[]){
#embed "Files/articles/engines.md" suffix(, 0)
};

const unsigned char *const file_problems_articles = (const unsigned char[]){
#embed "Files/articles/file-problems.md" suffix(, 0)
};

const unsigned char *const invariants_articles = (const unsigned char[]){
#embed "Files/articles/invariants.md" suffix(, 0)
};

const unsigned char *const keys_articles = (const unsigned char[]){
#embed "Files/articles/keys.md" suffix(, 0)
};

const unsigned char *const products_articles = (const unsigned char[]){
#embed "Files/articles/products.md" suffix(, 0)
};

const unsigned char *const code_articles = (const unsigned char[]){
#embed "Files/articles/code.md" suffix(, 0)
};

const unsigned char *const spans_articles = (const unsigned char[]){
#embed "Files/articles/spans.md" suffix(, 0)
};

const unsigned char *const terms_articles = (const unsigned char[]){
#embed "Files/articles/terms.md" suffix(, 0)
};

const unsigned char *const glossary_articles = (const unsigned char[]){
#embed "Files/articles/glossary.md" suffix(, 0)
};

const unsigned char *const player_style = (const unsigned char[]){
#embed "Files/player/player.css" suffix(, 0)
};

const unsigned char *const player_markup = (const unsigned char[]){
#embed "Files/player/player.html" suffix(, 0)
};

const unsigned char *const player_script = (const unsigned char[]){
#embed "Files/player/player.js" suffix(, 0)
};

// An agent reads the same guide as a person, after its own instructions.
const unsigned char *const agent_skill = (const unsigned char[]){
#embed "Files/skill.md" suffix(, '\n',)
#embed "../../../docs/model.md" suffix(, 0)
};
