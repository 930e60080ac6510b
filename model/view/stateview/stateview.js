// The view of a TLA+ trace: its steps, the changes of one step, and the state as a tree.
// Values arrive as text in TLA+ syntax, and reach the page only as text nodes.

const svLimits = {
  line: 60, // characters of a compound value that stays on one line
  preview: 160, // characters of a folded value
  change: 400, // characters of a value in the list of changes
  changes: 12, // entries in the list of changes, until the user asks for more
  children: 100, // entries of an open value, likewise
  depth: 48, // levels of nesting that are taken apart
  columns: 16, // processes in a table
  steps: 2000, // entries in the list of steps
};

const svNotations = [
  { kind: 'set', open: '{', close: '}', separator: ', ' },
  { kind: 'sequence', open: '<<', close: '>>', separator: ', ' },
  { kind: 'record', open: '[', close: ']', separator: ', ', arrow: ' |-> ' },
  { kind: 'function', open: '(', close: ')', separator: ' @@ ', arrow: ' :> ' },
];

// svSplit divides text at the separators outside brackets and strings. It returns null if
// the brackets are not balanced.
function svSplit(text, separator) {
  const parts = [];
  let start = 0;
  let depth = 0;
  for (let i = 0; i < text.length && depth >= 0; i++) {
    const c = text[i];
    if (depth === 0 && text.startsWith(separator, i)) {
      parts.push(text.slice(start, i));
      start = i + separator.length;
      i = start - 1;
    } else if (c === '"') {
      for (i++; i < text.length && text[i] !== '"'; i++) if (text[i] === '\\') i++;
    } else if (c === '{' || c === '[' || c === '(') depth++;
    else if (c === '}' || c === ']' || c === ')') depth--;
    else if ((c === '<' || c === '>') && text[i + 1] === c) {
      depth += c === '<' ? 1 : -1;
      i++;
    }
  }
  if (text) parts.push(text.slice(start));
  return depth === 0 ? parts : null;
}

// svParse takes apart the outermost level of a value, or returns null for an atom.
// The key of an entry is a TLA+ value; the key of a set's element is the element.
function svParse(text) {
  const n = text && svNotations.find((x) => text.startsWith(x.open) && text.endsWith(x.close));
  const items = n && svSplit(text.slice(n.open.length, -n.close.length), n.separator);
  if (!items) return null;
  const entries = [];
  for (const item of items) {
    const pair = n.arrow ? svSplit(item, n.arrow) : [n.kind === 'set' ? item : String(entries.length + 1), item];
    if (pair?.length !== 2) return null;
    entries.push({ key: n.kind === 'record' ? `"${pair[0]}"` : pair[0], text: pair[1] });
  }
  return { kind: n.kind, entries };
}

// svSelector returns what follows the name of a value to select one of its entries.
function svSelector(kind, key) {
  if (kind === 'set') return '';
  return kind === 'record' ? `.${key.slice(1, -1)}` : `[${key}]`;
}

// A node is a part of a state: its path, its label, its text now and its text before the step.
// One of the texts is undefined if the step added or removed the part.
const svChanged = (node) => node.text !== node.was;

// svChildren returns the entries of a node before and after the step, or null for a leaf.
function svChildren(node) {
  const now = node.depth < svLimits.depth && svParse(node.text ?? node.was);
  if (!now) return null;
  const replaced = svChanged(node) && node.text !== undefined && node.was !== undefined;
  const old = replaced ? svParse(node.was) : now;
  if (!old || (old.kind === 'set') !== (now.kind === 'set')) return null;
  const short = Math.max(node.text?.length || 0, node.was?.length || 0) <= svLimits.line;
  const isList = (v) => v.kind === 'set' || v.kind === 'sequence';
  const flat = () => [old, now].every((v) => isList(v) && v.entries.every((e) => !svParse(e.text)));
  if (short && (!replaced || flat())) return null;
  const child = (kind, key, text, was) => ({
    path: node.path + svSelector(kind, key),
    id: `${node.id}/${key}`,
    label: kind === 'record' ? key.slice(1, -1) : svSelector(kind, key),
    element: kind === 'set',
    depth: node.depth + 1,
    key,
    text,
    was,
  });
  if (!replaced) {
    const side = (text, e) => (text === undefined ? undefined : e.text);
    return now.entries.map((e) => child(now.kind, e.key, side(node.text, e), side(node.was, e)));
  }
  const dropped = svDropped(old, now);
  const before = new Map(old.entries.slice(dropped).map((e, i) => [dropped ? String(i + 1) : e.key, e.text]));
  const children = now.entries.map((e) => child(now.kind, e.key, e.text, before.get(e.key)));
  for (const e of now.entries) before.delete(e.key);
  return [
    ...old.entries.slice(0, dropped).map((e) => ({ ...child(old.kind, e.key, undefined, e.text), id: `${node.id}/-${e.key}` })),
    ...children,
    ...[...before].map(([key, text]) => child(old.kind, key, undefined, text)),
  ];
}

// svDropped returns 1 if a sequence lost its head, as a queue does, and otherwise 0.
function svDropped(old, now) {
  if (old.kind !== 'sequence' || now.kind !== 'sequence' || old.entries.length < 2) return 0;
  const follows = (e, i) => e.text === now.entries[i]?.text;
  const shifted = old.entries[0].text !== now.entries[0]?.text && old.entries.slice(1).every(follows);
  return shifted && (old.entries.length > 2 || now.entries.length === 1) ? 1 : 0;
}

// svLeaves returns the smallest changed parts of a node.
function svLeaves(node) {
  if (!svChanged(node)) return [];
  const children = node.text !== undefined && node.was !== undefined && svChildren(node);
  const leaves = children ? children.flatMap(svLeaves) : [];
  return leaves.length ? leaves : [node];
}

// partOfState returns the value of a path such as log[b1].end in a list of [name, value] pairs.
// The result is null if the text is not a path that starts with a variable.
export function partOfState(variables, path) {
  const [, name, selectors] = /^\s*([\w!]+)\s*(.*?)\s*$/s.exec(path) || [];
  let text = variables.find((v) => v[0] === name)?.[1];
  if (text === undefined) return null;
  const bare = (key) => key.replace(/("(?:\\.|[^"\\])*")|\s+/g, '$1');
  for (let rest = selectors; rest; ) {
    const field = /^\.(\w+)/.exec(rest);
    let end = field ? field[0].length : 0;
    while (!field && rest[0] === '[' && (end = rest.indexOf(']', end) + 1) && !svSplit(rest.slice(0, end), '\n'));
    if (!end) return null;
    const key = field ? `"${field[1]}"` : bare(rest.slice(1, end - 1));
    const value = svParse(text);
    text = value?.kind === 'set' ? undefined : value?.entries.find((e) => bare(e.key) === key)?.text;
    rest = rest.slice(end);
  }
  return text === undefined ? { error: 'the state has no such part' } : { text };
}

function svElement(tag, attributes, ...children) {
  const e = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (name.startsWith('on')) e.addEventListener(name.slice(2), value);
    else if (value || value === 0) e.setAttribute(name, value === true ? '' : value);
  }
  for (const child of children.flat(2)) if (child) e.append(child);
  return e;
}

const svButton = (action, attributes, ...children) =>
  svElement('button', { type: 'button', 'data-action': action, ...attributes }, ...children);

const svClip = (text, limit) => (text.length > limit ? `${text.slice(0, limit)}…` : text);

// svValue shows the value of a leaf, and its earlier value if the step changed it.
function svValue(node, limit = Infinity) {
  const [was, now] = [node.was, node.text].map((text) => text !== undefined && svClip(text, limit));
  if (!svChanged(node)) return svElement('span', {}, now);
  const word = (!was && 'added') || (!now && 'removed');
  return svElement(
    'span',
    {},
    word && [svElement('span', { class: 'sv-word' }, word), ' '],
    was && svElement('del', {}, was),
    !word && ' → ',
    now && svElement('ins', {}, now),
  );
}

// svSome shows at most limit items, and a button for more. The items that matter come first.
function svSome(items, limit, draw, matters = () => false) {
  if (items.length <= limit) return items.map(draw);
  const first = new Set(items.filter(matters).slice(0, limit));
  for (let i = 0; first.size < limit; i++) first.add(items[i]);
  const rest = items.filter((item) => !first.has(item));
  const more = svElement(
    'div',
    {},
    svButton('more', { onclick: () => more.replaceWith(...svSome(rest, 10 * limit, draw, matters)) }, `Show more (${rest.length} hidden)`),
  );
  return [...items.filter((item) => first.has(item)).map(draw), more];
}

// svTree shows a node. A changed node starts open, and view.opened remembers the others.
function svTree(view, node, attributes = {}) {
  const changed = svChanged(node);
  const label = node.label && svElement('span', { class: 'sv-key' }, `${svClip(node.label, svLimits.change)}: `);
  const children = svChildren(node);
  if (!children?.length) {
    return svElement('div', { class: 'sv-leaf', 'data-hit': changed, ...attributes }, label, svValue(node));
  }
  const whole = node.text === undefined || node.was === undefined;
  const body = svElement('div', { class: 'sv-children' });
  const fill = () => body.firstChild || body.append(...svSome(children, svLimits.children, (c) => svTree(view, c), svChanged));
  const preview = svValue(whole ? node : { text: node.text, was: node.text }, svLimits.preview);
  const toggle = () => {
    fill();
    view.opened[details.open ? 'delete' : 'add'](node.id);
  };
  const details = svElement(
    'details',
    { class: 'sv-node', 'data-hit': changed, open: (changed && !whole) || view.opened.has(node.id), ...attributes },
    svElement('summary', { onclick: toggle }, label, svElement('span', { class: 'sv-preview' }, preview)),
    body,
  );
  if (details.open) fill();
  return details;
}

const svRoot = (name, text, was) => ({ path: name, id: name, label: name, depth: 0, text, was });

// svDomains returns the domains that may be sets of processes, with the most used one first.
function svDomains(variables) {
  const found = new Map();
  for (const [, text] of variables) {
    const value = svParse(text);
    const keys = value && value.kind !== 'set' ? value.entries.map((e) => e.key) : [];
    if (!keys.length || keys.length > svLimits.columns || keys.some((key) => key.length > svLimits.line)) continue;
    const name = `{${keys.join(', ')}}`;
    found.set(name, { name, keys, uses: (found.get(name)?.uses || 0) + (value.kind === 'record' ? 0.9 : 1) });
  }
  return [...found.values()].sort((a, b) => b.uses - a.uses);
}

// svCells returns the node for each key if a variable is a function on some of the keys, and
// otherwise null. A sequence must have all the keys now and initially, which a log does not.
function svCells(node, keys, initial) {
  const [now, old, first] = [node.text, node.was, initial].map(svParse);
  const within = (v) => v && v.kind !== 'set' && v.entries.every((e) => keys.includes(e.key));
  const complete = (v) => within(v) && v.entries.length === keys.length;
  if (!within(now) || !within(old) || (now.kind === 'sequence' && !(complete(now) && complete(first)))) return null;
  const at = (v, key) => v.entries.find((e) => e.key === key)?.text;
  return keys.map((key) => ({ id: `${node.id}/${key}`, depth: 1, text: at(now, key), was: at(old, key) }));
}

// svRows returns the table rows of a variable: one for each field if its values are records.
function svRows(view, name, cells) {
  const absent = (c) => c.text === undefined && c.was === undefined;
  const row = (label, nodes, attributes) =>
    svElement(
      'tr',
      attributes,
      svElement('th', { scope: 'row' }, label),
      nodes.map((c) => svElement('td', {}, !absent(c) && svTree(view, c))),
    );
  const hooks = { 'data-variable': name, 'data-hit': cells.some(svChanged) };
  const records = cells.map((c) => [c.text, c.was].map((text) => (text === undefined ? { kind: 'record', entries: [] } : svParse(text))));
  const fields = [...new Set(records.flat().flatMap((r) => r?.entries.map((e) => e.key) || []))];
  if (records.flat().some((r) => r?.kind !== 'record') || fields.length > svLimits.children) return [row(name, cells, hooks)];
  const field = (key, c, i) => {
    const [text, was] = records[i].map((r) => r.entries.find((e) => e.key === key)?.text);
    return { id: `${c.id}/${key}`, depth: 2, text, was };
  };
  return [
    svElement('tr', hooks, svElement('th', { scope: 'rowgroup', colspan: cells.length + 1 }, name)),
    ...fields.map((key) => row(svSelector('record', key), cells.map((c, i) => field(key, c, i)), { class: 'sv-field' })),
  ];
}

// svVariables shows the variables: those over the chosen domain as a table, and the others as trees.
function svVariables(view, nodes) {
  const initial = new Map(view.trace.variables(0));
  const groups = [];
  const trees = [];
  for (const node of nodes) {
    const cells = view.domain && svCells(node, view.domain.keys, initial.get(node.path));
    if (cells) groups.push(svElement('tbody', {}, svRows(view, node.path, cells)));
    else trees.push(svTree(view, node, { 'data-variable': node.path }));
  }
  if (!groups.length) return trees;
  const head = svElement('tr', {}, ['Variable', ...view.domain.keys].map((key) => svElement('th', { scope: 'col' }, key)));
  const table = svElement('table', { 'data-processes': true }, svElement('thead', {}, head), groups);
  return [svElement('div', { class: 'sv-table', tabindex: '0', role: 'group', 'aria-label': 'Variables by process' }, table), ...trees];
}

function svChanges(nodes, hidden) {
  const row = (leaf) =>
    svElement(
      'div',
      { class: 'sv-leaf', 'data-change': leaf.path },
      svElement('span', { class: 'sv-key' }, `${svClip(leaf.path, svLimits.change)}: `),
      svValue(leaf, svLimits.change),
    );
  const leaves = nodes.flatMap(svLeaves);
  const note = hidden ? `The filter hides ${hidden} changed variable${hidden > 1 ? 's' : ''}.` : !leaves.length && 'No variable changed.';
  return [...svSome(leaves, svLimits.changes, row), note && svElement('p', { class: 'sv-note' }, note)];
}

// svWatched returns the value of a watch after step i, and the node that shows it.
function svWatched(watch, i) {
  const [was, now] = [Math.max(i - 1, 0), i].map((k) => watch.value(k) || {});
  return { ...now, node: now.text !== undefined && { ...svRoot(watch.text, now.text, was.text ?? now.text), id: `=${watch.text}` } };
}

function svWatchRow(view, watch) {
  const { node, error } = svWatched(watch, view.at);
  const problem = watch.error || error;
  return svElement(
    'div',
    { class: 'sv-watch', 'data-watch': watch.text },
    node
      ? svTree(view, node)
      : svElement(
          'div',
          { class: 'sv-leaf' },
          svElement('span', { class: 'sv-key' }, `${watch.text}: `),
          svElement('span', { class: watch.error ? 'sv-error' : 'sv-note' }, problem || '…'),
        ),
    svButton('unwatch', { 'aria-label': `Stop watching ${watch.text}`, onclick: () => view.host.unwatch(watch.text) }, '×'),
  );
}

function svStep(view, i) {
  const { title, name, mark } = view.trace.step(i);
  const watched = (watch) => {
    const { node, error } = svWatched(watch, i);
    const text = `${svClip(watch.text, 24)} = ${node ? svClip(node.text, svLimits.line) : '?'}`;
    return svElement('span', { class: 'sv-watched', 'data-hit': node && svChanged(node), title: error }, text);
  };
  return svElement(
    'li',
    { 'data-step': i, 'data-name': name },
    svButton(
      'jump',
      { 'data-step-to': i, tabindex: '-1' },
      svElement('span', { class: 'sv-number' }, String(i)),
      ' ',
      svElement('span', {}, svClip(title, svLimits.preview), mark && svElement('span', { class: 'sv-mark' }, ` ${mark}`), view.trace.watches.filter((w) => !w.error).map(watched)),
    ),
  );
}

// svDrawSteps updates the list. It rebuilds the entries only for another trace, or for
// another part of a very long one.
function svDrawSteps(view) {
  const { trace, at, list } = view;
  const focused = list.contains(document.activeElement);
  const inside = (i) => i < 0 || i >= trace.count || (i >= view.first && i < view.first + list.children.length);
  if (view.listed !== trace || !inside(at - 1) || !inside(at + 1)) {
    view.listed = trace;
    view.first = Math.max(0, Math.min(at - svLimits.steps / 2, trace.count - svLimits.steps));
    list.replaceChildren(...Array.from({ length: Math.min(trace.count, svLimits.steps) }, (_, k) => svStep(view, view.first + k)));
  }
  const partial = trace.count > svLimits.steps;
  view.heading.textContent = `Step ${at} of ${trace.count - 1}${partial ? ` (listed: ${view.first} to ${view.first + svLimits.steps - 1})` : ''}`;
  Object.assign(view.slider, { max: trace.count - 1, value: at, hidden: trace.count < 3 });
  const before = list.querySelector('[aria-current]');
  before?.removeAttribute('aria-current');
  before?.firstChild.setAttribute('tabindex', '-1');
  [...list.children].forEach((li, k) => li.toggleAttribute('data-future', view.first + k > at));
  const current = list.children[at - view.first];
  current.setAttribute('aria-current', 'step');
  current.firstChild.removeAttribute('tabindex');
  if (focused) current.firstChild.focus({ preventScroll: true });
  const top = current.offsetTop - list.scrollTop;
  if (top < 0 || top + current.offsetHeight > list.clientHeight) list.scrollTop = current.offsetTop - list.clientHeight / 2;
}

function svDrawState(view) {
  const { trace, at, parts } = view;
  const variables = trace.variables(at);
  const before = new Map(trace.variables(Math.max(at - 1, 0)));
  const words = parts.filter.value.toLowerCase().split(/[\s,]+/).filter(Boolean);
  const all = variables.map(([name, text]) => svRoot(name, text, before.get(name)));
  const nodes = all.filter((n) => !words.length || words.some((word) => n.path.toLowerCase().includes(word)));
  const put = (parent, children) => parent.replaceChildren(...children.filter(Boolean));
  parts.changes.hidden = at === 0;
  put(parts.changes.lastChild, svChanges(nodes, all.filter(svChanged).length - nodes.filter(svChanged).length));
  put(parts.watches, trace.watches.map((watch) => svWatchRow(view, watch)));
  view.domains = svDomains([...trace.variables(0), ...variables]);
  if (view.domain && !view.domains.some((d) => d.name === view.domain.name)) view.domains.push(view.domain);
  put(parts.layout, [
    new Option('Tree', ''),
    ...view.domains.map((d) => new Option(`Table for ${svClip(d.name, 40)}`, d.name, false, d.name === view.domain?.name)),
  ]);
  parts.layout.hidden = !view.domains.length;
  put(parts.variables, nodes.length ? svVariables(view, nodes) : [svElement('p', { class: 'sv-note' }, 'No variable matches the filter.')]);
}

function svStepsPanel(view) {
  const go = (i) => i >= 0 && i < view.trace.count && view.host.jump(i);
  const onkeydown = (e) => {
    const to = { ArrowUp: view.at - 1, ArrowDown: view.at + 1, Home: 0, End: view.trace.count - 1 }[e.key];
    if (to === undefined) return;
    e.preventDefault();
    go(to);
  };
  const onclick = (e) => e.target.closest('li') && go(Number(e.target.closest('li').dataset.step));
  view.heading = svElement('h2', {});
  view.slider = svElement('input', { type: 'range', min: 0, 'aria-label': 'Step', onchange: (e) => go(e.target.valueAsNumber) });
  view.list = svElement('ol', { 'data-story': true, onclick, onkeydown });
  return svElement('nav', { class: 'sv-steps', 'aria-label': 'Steps' }, view.heading, view.slider, view.list);
}

function svStatePanel(view) {
  const field = (name, label, attributes) =>
    svElement('input', { 'data-field': name, 'aria-label': label, placeholder: label, spellcheck: 'false', autocomplete: 'off', ...attributes });
  const add = () => {
    const text = input.value.trim();
    input.value = '';
    if (text && !view.trace.watches.some((w) => w.text === text)) view.host.watch(text);
  };
  const input = field('watch', view.host.watchLabel, { type: 'text', onkeydown: (e) => e.key === 'Enter' && add() });
  const choose = (e) => {
    view.domain = view.domains.find((d) => d.name === e.target.value);
    svDrawState(view);
  };
  const parts = (view.parts = {
    changes: svElement('div', { class: 'sv-changes', 'data-changes': true }, svElement('h3', {}, 'Changes in this step'), svElement('div', { class: 'sv-values' })),
    watches: svElement('div', { class: 'sv-values' }),
    filter: field('variables', 'Filter variables', { type: 'search', oninput: () => svDrawState(view) }),
    layout: svElement('select', { 'data-field': 'layout', 'aria-label': 'Layout of the state', onchange: choose }),
    variables: svElement('div', { class: 'sv-values' }),
  });
  return svElement(
    'div',
    { class: 'sv-state' },
    parts.changes,
    svElement('div', { class: 'sv-bar' }, input, svButton('watch', { onclick: add }, 'Watch')),
    parts.watches,
    svElement('div', { class: 'sv-bar' }, svElement('h3', {}, 'State'), parts.filter, parts.layout),
    parts.variables,
  );
}

// traceViewOf returns the elements steps and state, and show(trace, at), which fills them.
//
// The host has jump(step), watch(text), unwatch(text) and the watchLabel of the input field.
// A trace must be a new object whenever its steps or watches change. It has:
//
//   count         the number of states
//   step(i)       {title, name, mark} for step i; step 0 is the initial state
//   variables(i)  the [name, value] pairs after step i
//   watches       a list of {text, error, value(i)}, where a value is {text} or {error}
export function traceViewOf(host) {
  const view = { host, opened: new Set(), first: 0 };
  return {
    steps: svStepsPanel(view),
    state: svStatePanel(view),
    show(trace, at) {
      Object.assign(view, { trace, at });
      svDrawState(view);
      svDrawSteps(view);
    },
  };
}
