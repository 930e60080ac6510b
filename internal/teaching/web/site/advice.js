// The next hint in a reader's own run.

// hintOf compares the reader's steps with the hinted ones. It returns how many of them match
// and the next hint, unless the reader has taken another step.
export function hintOf(hints, steps) {
  const left = [...hints];
  for (const step of steps) {
    const i = left.findIndex((hint, n) => hint.do === step && n <= (hint.early ? 1 : 0));
    if (i < 0) return {};
    left.splice(i, 1);
  }
  return { done: steps.length, next: left[0] };
}
