#ifndef HEADWAY_CTEXTS_H
#define HEADWAY_CTEXTS_H

// The files of the folder Files, as UTF-8 with a null byte at the end.
extern const unsigned char *_Nonnull const anomalies_articles;
extern const unsigned char *_Nonnull const budgets_articles;
extern const unsigned char *_Nonnull const checks_articles;
extern const unsigned char *_Nonnull const engines_articles;
extern const unsigned char *_Nonnull const file_problems_articles;
extern const unsigned char *_Nonnull const invariants_articles;
extern const unsigned char *_Nonnull const keys_articles;
extern const unsigned char *_Nonnull const products_articles;
extern const unsigned char *_Nonnull const code_articles;
extern const unsigned char *_Nonnull const spans_articles;
extern const unsigned char *_Nonnull const terms_articles;
extern const unsigned char *_Nonnull const glossary_articles;
extern const unsigned char *_Nonnull const player_style;
extern const unsigned char *_Nonnull const player_markup;
extern const unsigned char *_Nonnull const player_script;
extern const unsigned char *_Nonnull const agent_skill;

// A file of docs/stories, without its ending.
struct story_file {
  const char *_Nonnull name;
  const unsigned char *_Nonnull text;
};

int story_file_count(void);
struct story_file story_file_at(int index);

#endif
