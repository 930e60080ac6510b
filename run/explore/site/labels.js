// Display text for the enumerated values of the protocol. Unknown values appear unchanged.

const impactLabels = new Map([
  ['committed record lost or diverging', 'committed record lost, or logs diverge'],
  ['read and later gone', 'consumed record lost'],
  ['read twice or out of order', 'duplicate or reordered records'],
  ['refused', 'write rejected'],
  ['slow', 'delay, no data loss'],
  ['internal only', 'not visible to clients'],
]);

const turnLabels = new Map([
  ['missed', 'missed update'],
  ['belief', 'stale state'],
  ['cut', 'truncation'],
  ['failure', 'fault'],
]);

// impactLabel describes the consequence of a violation.
export function impactLabel(impact) {
  return impactLabels.get(impact) || impact;
}

// publicRefs omits internal codes such as R07, which only serve as search aliases.
export function publicRefs(refs) {
  return (refs || []).filter((ref) => !/^[RVAK]\d+[a-z]?$/.test(ref));
}

// turnLabel names the kind of a key event in a trace.
export function turnLabel(kind) {
  return turnLabels.get(kind) || kind;
}
