// The next hint in a reader's own run.

// hintOf compares the reader's steps with the hinted ones. It returns how many of them match,
// whether the reader has taken another step since, and otherwise the next hint, if any is left.
export function hintOf(hints, steps) {
  const left = [...hints];
  for (const step of steps) {
    const i = left.findIndex((hint, n) => hint.do === step && n <= (hint.early ? 1 : 0));
    if (i < 0) return { done: hints.length - left.length, strayed: left.length > 0 };
    left.splice(i, 1);
  }
  return { done: steps.length, strayed: false, next: left[0] };
}
