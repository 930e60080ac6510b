// The bar in which a reader chooses what happens to the node that they clicked.
import { action, el, sentence, show, singleClick } from './dom.js';
import { faultLabels, lagRules } from './labels.js';

// subjectOfChoice returns the node under which a step is offered.
function subjectOfChoice(choice, nodes) {
  if (lagRules.includes(choice.rule)) return choice.name.split(' ').at(-1);
  if (choice.rule === 'Produce' && nodes.some((n) => n.name === 'clients')) return 'clients';
  return choice.lane || nodes.findLast((n) => !n.log)?.name;
}

// cannotLag reports whether an ISR member is not offered to lag, and has the leader's whole log.
function cannotLag(name, choices, nodes) {
  const [node, leader] = [nodes.find((n) => n.name === name), nodes.find((n) => n.leader === 'acting')];
  const complete = leader && node !== leader && !node.off && node.sets?.includes('ISR') && node.log?.end === leader.log.end;
  return complete && !choices.some((c) => lagRules.includes(c.rule));
}

// chooserOf returns the bar, which is hidden until open(name, possible, nodes) lists the steps
// of a node. Without possible, the bar says that it is waiting. The title of a step describes one version,
// so the caller names that version if the screen shows two.
export function chooserOf(take, closed, version) {
  const tooltip = ({ title }) => sentence(version ? `${version}: ${title}` : title);
  const root = el('div', { class: 'chooser', role: 'group', 'data-chooser': true, hidden: true, tabindex: '-1' });
  let opener = null;
  const close = () => {
    if (root.hidden) return;
    const focused = root.contains(document.activeElement);
    root.hidden = true;
    closed();
    if (focused) document.querySelector(`[data-action="node"][data-name="${CSS.escape(opener)}"]`)?.focus({ preventScroll: true });
  };
  root.addEventListener('keydown', (e) => e.key === 'Escape' && close());
  const button = (choice, text, kind) =>
    action('choose', { class: kind, 'data-name': choice.name, title: tooltip(choice), onclick: singleClick(() => (close(), take(choice.name))) }, text);
  function buttonsOf(name, possible, nodes) {
    const own = possible.filter((c) => subjectOfChoice(c, nodes) === name);
    const faults = [...faultLabels].flatMap(([rule, text]) => own.filter((c) => c.rule === rule).slice(0, 1).map((c) => ({ c, text })));
    const distinct = faults.filter((f, i) => faults.findIndex((g) => g.text === f.text) === i);
    const others = own.filter((c) => !faultLabels.has(c.rule));
    return [
      distinct.map(({ c, text }) => button(c, text, 'fault')),
      others.map((c) => button(c, sentence(c.title).slice(0, -1))),
      cannotLag(name, own, nodes) && el('span', { class: 'dim' }, `${name} cannot lag while it has every record. Click the clients to write another.`),
      own.length === 0 && el('span', { class: 'dim' }, `No step involves ${name} in this state.`),
    ];
  }
  return {
    root,
    close,
    open(name, possible, nodes) {
      opener = name;
      root.hidden = false;
      root.setAttribute('aria-label', `Steps for ${name}`);
      show(root, [
        el('strong', {}, `${name}:`),
        possible ? buttonsOf(name, possible, nodes) : el('span', { class: 'dim' }, 'Loading the model checker …'),
        action('close-chooser', { class: 'close', 'aria-label': 'Close', onclick: close }, '✕'),
      ]);
      root.focus({ preventScroll: true });
    },
  };
}
