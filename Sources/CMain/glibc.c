// The static libraries of Swift and C++ refer to two symbols of newer glibc releases. With definitions of its own, the
// program starts on glibc 2.34.
#include <math.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/random.h>

// Added in 2.36.
uint32_t arc4random(void) {
  uint32_t number;
  if (getentropy(&number, sizeof number) != 0) abort();
  return number;
}

// Has a new symbol version in 2.35. The square of a float cannot overflow a double.
float hypotf(float x, float y) {
  return isinf(x) || isinf(y) ? INFINITY : (float)sqrt((double)x * x + (double)y * y);
}
