// Display text for the enumerated values of the protocol. Unknown values appear unchanged.

// These labels match those of invariants/kafka/wording.go.
const impactLabels = new Map([
  ['acknowledged record lost', 'acknowledged data loss'],
  ['committed record lost or diverging', 'data loss or log divergence'],
  ['read and later gone', 'consumed records disappear'],
  ['read twice or out of order', 'duplicate or reordered reads'],
  ['acks=1 record lost', 'data loss with acks=1'],
  ['unavailable', 'unavailability'],
  ['refused', 'rejected writes'],
  ['slow', 'slow replication or stale reported offsets'],
  ['internal only', 'inconsistent internal state'],
]);

const turnLabels = new Map([
  ['missed', 'missed update'],
  ['belief', 'stale state'],
  ['cut', 'truncation'],
  ['failure', 'fault'],
  ['election', 'leader change'],
  ['loss', 'data loss'],
]);

const fieldLabels = new Map([
  ['epochs', 'epoch cache (epoch:start offset)'],
  ['in flight', 'incoming response'],
  ['pending', 'pending ISR change'],
]);

// faultLabels has the faults that a click on a broker offers first, by the name of the action.
export const faultLabels = new Map([
  ['Kill', 'Crash it'],
  ['LossyCrash', 'Cut its power'],
  ['Shrink', 'Let it lag'],
  ['ProposeShrink', 'Let it lag'],
  ['LagTimeout', 'Let it lag'],
  ['Restart', 'Restart it'],
  ['Fence', 'Expire its session'],
  ['Unfence', 'Reconnect it'],
  ['Elect', 'Elect it'],
]);

// The last argument of these actions is the follower that lags.
export const lagRules = ['Shrink', 'ProposeShrink', 'LagTimeout'];

// impactLabel describes the consequence of a violation.
export function impactLabel(impact) {
  return impactLabels.get(impact) || impact;
}

// publicRefs omits internal codes such as R07, which only serve as search aliases.
export function publicRefs(refs) {
  return (refs || []).filter((ref) => !/^[RVAKBCD]\d+[a-z]?$/.test(ref));
}

// fieldLabel names a field of a replica. A leader's "LEO of b2" is only what b2 last reported.
export function fieldLabel(name) {
  return fieldLabels.get(name) || name.replace(/^LEO of (.*)/, "view of $1's LEO");
}

// turnLabel names the kind of a key event in a trace.
export function turnLabel(kind) {
  return turnLabels.get(kind) || kind;
}

// constantText describes a constant, with its references and the benefit of its safe value.
export function constantText(c) {
  const benefit = c.prevents?.replace(/^[A-Z](?=[a-z]* )/, (letter) => letter.toLowerCase());
  const refs = publicRefs(c.ref?.split(', ')).join(', ');
  return [
    c.doc.replace(/\bWith `([\w-]+)`,/g, 'With the value "$1",').replace(/\bWhen off\b/g, 'When this constant is off'),
    c.idle && `This constant ${c.idle}.`,
    benefit && !c.idle && `With \`${c.name}=${c.by}\`, ${benefit}`,
    refs && `See ${refs}.`,
  ]
    .filter(Boolean)
    .join(' ');
}
