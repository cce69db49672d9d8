#include "shim.h"

// Here and not in the header: release builds inline functions of the header into several Swift modules, each with a copy
// of its own of whatever is static. The handlers then looked at another state than the loop that had to be told.
struct lab_state *lab(void) {
  static struct lab_state state;
  return &state;
}
