// The animated cluster picture. It draws the Picture values of picture.go, and decides nothing
// about the protocol. Text from a model is never read as markup.

const picTravel = 750; // milliseconds that a message or record is under way
const picAbsent = ['truncated', 'deleted', 'lost'];
const picSigns = { committed: '✓', deleted: '✕', truncated: '✕', lost: '✕' };
const picTooltips = new Map([
  ['ISR', 'in-sync replica: the leader waits for this replica before it commits a record'],
  ['ELR', 'eligible leader replica: the controller may elect this replica although it is not in the ISR'],
  ['last known', 'last known leader: if both the ISR and the ELR are empty, the controller elects this replica, except under balanced recovery'],
  ['fenced', 'the controller has taken this replica out of service, and does not elect it'],
]);
// The parser supplies the SVG namespace, so that an exported page contains no URL.
const picNamespace = new DOMParser().parseFromString('<svg></svg>', 'text/html').body.firstChild.namespaceURI;

function picEl(tag, attributes, ...children) {
  const drawn = ['svg', 'path'].includes(tag);
  const element = drawn ? document.createElementNS(picNamespace, tag) : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (value !== undefined && value !== false) element.setAttribute(name, value === true ? '' : value);
  }
  element.append(...children.flat(2).filter(Boolean));
  return element;
}

// pictureOf returns an empty picture. Its show(picture, {animate, details, hide, stricken})
// draws a state, and with animate moves there from the state on screen. The option details is
// 'changed' or 'all', hide lists fields and labels to omit, and stricken lists nodes to frame.
// If choose is given, a click on a node calls choose(name), and select(name) marks a node.
export function pictureOf(label, choose) {
  const root = picEl('div', { class: 'pic', role: 'group', 'aria-label': label, 'data-picture': true });
  const wires = picEl('div', { class: 'pic-wires' });
  let shown = null;
  let selected = '';
  let size = '';
  const sizeNow = () => `${root.offsetWidth} ${root.offsetHeight}`;
  const wire = () => {
    size = sizeNow();
    return picWire(root, wires, shown?.messages || []);
  };
  new ResizeObserver(() => size !== sizeNow() && wire()).observe(root);
  const select = (name) => {
    selected = name;
    for (const button of root.querySelectorAll('[data-action="node"]')) {
      button.setAttribute('aria-pressed', button.dataset.name === name);
    }
  };
  if (choose) {
    root.addEventListener('click', (e) => {
      const button = e.target.closest('[data-lane]')?.querySelector('[data-action="node"]');
      if (button) choose(button.dataset.name);
    });
  }
  return {
    root,
    select,
    show(given, options = {}) {
      const picture = { ...given, nodes: given.nodes.map(picOwnView) };
      const before = shown;
      const marks = picMarks(root);
      const focused = root.contains(document.activeElement) && document.activeElement.dataset.name;
      const cluster = picture.nodes.some((n) => n.log);
      shown = picture;
      root.dataset.columns = picture.columns > 3 ? 'many' : 'few';
      root.classList.toggle('pic-cluster', cluster);
      root.classList.toggle('pic-alone', picture.nodes.length < 2);
      root.replaceChildren(
        picture.drawing
          ? picEl('pre', { class: 'pic-drawing', tabindex: 0, role: 'img', 'aria-label': 'Diagram of the state' }, picture.drawing.join('\n'))
          : '',
        ...picOrder(picture.nodes).map((node) => picNode(node, options, Boolean(choose) && cluster)),
        wires,
      );
      select(selected);
      if (focused) picLane(root, focused)?.querySelector('button')?.focus({ preventScroll: true });
      const routes = wire();
      if (options.animate && before && !matchMedia('(prefers-reduced-motion: reduce)').matches) {
        picAnimate(root, before, picture, routes, marks);
      }
    },
  };
}

// picOwnView labels a record as committed only below the replica's own high watermark.
function picOwnView(node) {
  if (!node.log?.records) return node;
  const known = (r) => (r.state === 'committed' && r.offset >= node.log.hw ? { ...r, state: 'beyond HW' } : r);
  return { ...node, log: { ...node.log, records: node.log.records.map(known) } };
}

// picOrder puts the replicas between the first other node and the rest, so that messages
// from clients come from above and those from the controller come from below.
function picOrder(nodes) {
  const others = nodes.filter((n) => !n.log);
  return [...others.slice(0, 1), ...nodes.filter((n) => n.log), ...others.slice(1)];
}

function picLane(root, name) {
  return [...root.children].find((e) => e.dataset.lane === name);
}

function picNode(node, options, clickable) {
  const shown = (f) => !f.detail || options.details === 'all' || (options.details === 'changed' && f.changed && !['LEO', 'HW'].includes(f.name));
  const wanted = (name) => !options.hide?.includes(name);
  const facts = (node.facts || []).filter((f) => wanted(f.name) && shown(f));
  const tag = (text, kind) => picEl('span', { class: 'pic-tag', 'data-badge': kind, title: picTooltips.get(kind) }, text);
  const button = { type: 'button', 'data-action': 'node', 'data-name': node.name, 'aria-label': `${node.name}: choose what happens next` };
  const crowned = node.leader === 'acting' || node.leader === 'elected';
  return picEl(
    'div',
    {
      class: node.log ? 'pic-node pic-replica' : 'pic-node',
      'data-lane': node.name,
      'data-leader': node.leader,
      'data-off': node.off,
      'data-hit': node.changed,
      'data-stricken': options.stricken?.includes(node.name),
    },
    picEl(clickable ? 'button' : 'strong', { class: 'pic-name', ...(clickable && button) }, node.log && crowned && picCrown(), node.name),
    (node.role || node.sets) &&
      picEl(
        'div',
        { class: 'pic-who' },
        node.role && picEl('span', { class: 'pic-role', title: `its own view: ${node.role}` }, picRole(node)),
        picEl(
          'span',
          { class: 'pic-tags' },
          node.epoch && picEl('span', { class: 'pic-epoch' }, `epoch ${node.epoch}`),
          (node.sets || []).filter(wanted).map((set) => tag(set, set)),
        ),
      ),
    node.log && picLog(node.log, options.hide),
    picEl('div', { class: 'pic-facts' }, facts.map((f) => picFact(f, options.details || !node.log))),
  );
}

// picRole returns a node's own view of its role, and says so if the controller disagrees.
function picRole(node) {
  if (node.leader === 'stale' && node.role === 'leader') return 'deposed leader';
  return node.leader === 'elected' && node.log && !node.off ? 'newly elected' : node.role;
}

function picCrown() {
  return picEl('svg', { class: 'pic-crown', viewBox: '0 0 24 14', 'aria-hidden': 'true' }, picEl('path', { d: 'M2 14 0 2l7 5 5-7 5 7 7-5-2 12z' }));
}

function picFact(fact, withOld) {
  return picEl(
    'span',
    { class: 'pic-fact', 'data-field-name': fact.name, 'data-changed': fact.changed },
    picEl('span', {}, `${fact.label || fact.name} `),
    withOld && fact.was && picEl('span', { class: 'pic-was' }, `${fact.was} → `),
    picEl('b', {}, fact.value || 'none'),
  );
}

function picLog(log, hide) {
  const records = log.records || [];
  const cells = records.map((r, i) => picRecord(r, picAbsent.includes(r.state) && r.offset < log.end && i > 0, hide));
  const beyond = records.findIndex((r) => picAbsent.includes(r.state) || r.offset >= log.hw);
  if (cells.length === 0) cells.push(picEl('span', { class: 'pic-record pic-free' }, 'empty'));
  const end = picEl('span', { class: 'pic-end', 'data-end': log.end }, picEl('span', { title: 'log end offset' }, `LEO ${log.end}`));
  cells.splice(records.filter((r) => !picAbsent.includes(r.state)).length, 0, end);
  const text = picEl('span', {}, picEl('span', { class: 'pic-long' }, 'high watermark'), picEl('span', { class: 'pic-short' }, 'HW'), ` ${log.hw}`);
  cells.splice(beyond < 0 ? records.length : beyond, 0, picEl('span', { class: 'pic-mark', 'data-mark': log.hw }, text));
  const words = records.map((r) => `offset ${r.offset}: ${r.text} of epoch ${r.epoch}, ${r.state}${r.unflushed ? ', unflushed' : ''}`).join('; ') || 'empty';
  return picEl('div', { class: 'pic-log', 'data-log': true, role: 'img', 'aria-label': `log: ${words}; high watermark ${log.hw}; log end offset ${log.end}` }, cells);
}

// picRecord draws a record. A displaced record is one whose offset another record has taken.
function picRecord(r, displaced, hide) {
  const absent = picAbsent.includes(r.state);
  const note = displaced ? `was at ${r.offset}` : `e${r.epoch}`;
  return picEl(
    'span',
    {
      class: `pic-record pic-e${Math.abs(r.epoch) % 4}`,
      [absent ? 'data-gone' : 'data-cell']: r.offset,
      'data-epoch': r.epoch,
      'data-state': r.state,
      title: r.text ? `offset ${r.offset}: ${r.count ? `${r.count} records` : 'record'} ${r.text}, written in epoch ${r.epoch}, ${r.state}` : undefined,
    },
    !displaced && picEl('span', { class: 'pic-offset' }, picEl('span', {}, 'offset '), String(r.offset)),
    r.text && picEl('span', { class: 'pic-value' }, picEl('b', {}, r.text), picEl('small', {}, note)),
    picEl('span', { class: 'pic-state' }, picSigns[r.state], picEl('span', {}, ` ${r.state}`)),
    r.unflushed && !hide?.includes('unflushed') && picEl('span', { class: 'pic-unflushed', 'data-unflushed': true }, 'unflushed'),
  );
}

// picWire draws each message as an arc beside the nodes, and returns its route for the animation.
function picWire(root, wires, messages) {
  const frame = root.getBoundingClientRect();
  const scale = frame.width / root.offsetWidth || 1;
  const lines = picEl('svg', { 'aria-hidden': 'true' });
  const routes = [];
  const taken = [];
  wires.replaceChildren(lines);
  messages.forEach((message, i) => {
    const ends = [message.from, message.to].map((name) => picLane(root, name));
    if (!ends[0] || !ends[1]) return;
    const x = ends[0].offsetLeft + ends[0].offsetWidth;
    const spread = ((messages.length - 1) / 2 - i) * 14;
    const [from, to] = ends.map((e) => e.offsetTop + e.offsetHeight / 2 + spread);
    const room = root.offsetWidth - x;
    const bulge = Math.min(room * 1.1, 46 + 14 * i);
    const path = picEl('path', { d: `M${x} ${from}C${x + bulge} ${from} ${x + bulge} ${to} ${x + 7} ${to}` });
    const head = picEl('path', { class: 'pic-head', d: `M${x} ${to}l10 -5.5v11z` });
    const note = picEl(
      'span',
      { class: 'pic-message', 'data-arrow': `${message.from} ${message.to}` },
      picEl('span', { class: 'pic-unseen' }, `Message from ${message.from} to ${message.to}: `),
      message.text,
    );
    lines.append(path, head);
    wires.append(note);
    const height = note.getBoundingClientRect().height / scale;
    let top = (from + to) / 2 - height / 2;
    for (const [start, end] of taken.sort((a, b) => a[0] - b[0])) if (top < end + 3 && top + height > start - 3) top = end + 3;
    taken.push([top, top + height]);
    note.style.top = `${top}px`; // A narrow picture ignores this, and lists the labels below the nodes.
    routes.push({ message, path, head, note, rise: from - note.offsetTop - height / 2 });
  });
  return routes;
}

function picMarks(root) {
  const lanes = [...root.querySelectorAll('[data-lane]')];
  return new Map(lanes.map((lane) => [lane.dataset.lane, lane.querySelector('[data-mark]')?.offsetLeft]));
}

// picAnimate sends the messages in turn, and then shows their effects.
function picAnimate(root, before, after, routes, marks) {
  const timing = (delay, duration) => ({ delay, duration, easing: 'ease-in-out', fill: 'backwards' });
  const each = picTravel / Math.max(1, routes.length);
  routes.forEach(({ path, head, note, rise }, i) => {
    const length = path.getTotalLength();
    path.animate({ strokeDasharray: [`0 ${length}`, `${length} 0`] }, timing(i * each, each));
    head.animate({ opacity: [0, 1] }, timing((i + 0.8) * each, each / 5));
    note.animate({ transform: [`translateY(${rise}px) scale(.7)`, 'none'], opacity: [0, 1, 1, 1] }, timing(i * each, each));
  });
  const arrival = routes.length ? picTravel * 0.8 : 0;
  for (const node of after.nodes) {
    const lane = picLane(root, node.name);
    const was = before.nodes.find((n) => n.name === node.name);
    if (!was) continue;
    if (node.off && !was.off) lane.animate({ translate: ['0', '-7px', '6px', '-4px', '2px', '0'] }, 450);
    if (node.leader !== was.leader) lane.querySelector('.pic-crown')?.animate({ translate: ['0 -22px', '0'], opacity: [0, 1] }, timing(arrival, 450));
    for (const badge of lane.querySelectorAll('[data-badge]')) {
      if (!was.sets?.includes(badge.dataset.badge)) badge.animate({ scale: [0, 1.4, 1] }, timing(arrival, 450));
    }
    const mark = lane.querySelector('[data-mark]');
    if (mark && was.log) {
      mark.animate({ translate: [`${marks.get(node.name) - mark.offsetLeft}px`, '0'] }, timing(arrival, 500));
      const sender = after.messages?.find((m) => m.to === node.name)?.from;
      lane.querySelectorAll('[data-state]').forEach((cell, i) => {
        const record = node.log.records[i];
        const old = was.log.records?.find((r) => r.offset === record.offset && r.text === record.text);
        if (old?.state !== record.state) picAnimateRecord(root, cell, record, old, sender, timing, arrival);
      });
    }
  }
}

// picAnimateRecord moves a new record from its source into its cell, or turns an old one into its new state.
function picAnimateRecord(root, cell, record, old, sender, timing, arrival) {
  const present = (r) => r && !picAbsent.includes(r.state);
  if (present(record) && !present(old)) {
    const lane = picLane(root, sender);
    const copies = [...(lane || root).querySelectorAll(`[data-cell="${record.offset}"]`)];
    const source = copies.find((copy) => copy !== cell && copy.title.startsWith(cell.title.split(',')[0])) || lane || root.querySelector('[data-lane]');
    const [from, to] = [source, cell].map((e) => e.getBoundingClientRect());
    const scale = to.width / cell.offsetWidth || 1;
    const start = `${(from.left - to.left) / scale}px ${(from.top - to.top) / scale}px`;
    cell.animate({ translate: [start, '0'], scale: [source.dataset.state ? 1 : 0.6, 1.12, 1], zIndex: [3, 3] }, timing(0, picTravel + 150));
    return;
  }
  if (!old) {
    cell.animate({ scale: [0, 1.25, 1] }, timing(arrival, 500));
    return;
  }
  // A copy in the old state covers the cell until the step takes effect.
  const cover = picRecord(old, false, ['unflushed']);
  for (const name of ['data-cell', 'data-gone', 'title']) cover.removeAttribute(name);
  cover.classList.add('pic-cover');
  cover.style.left = `${cell.offsetLeft}px`;
  cover.style.top = `${cell.offsetTop}px`;
  cell.parentElement.append(cover);
  const falls = present(old) && !present(record);
  const leaving = falls ? { translate: ['0', '26px 44px'], rotate: ['0deg', '28deg'], opacity: [1, 1, 0] } : { opacity: [1, 0] };
  cover.animate(leaving, timing(arrival, falls ? 800 : 350)).onfinish = () => cover.remove();
  if (!falls) cell.animate({ scale: [1, 1.2, 1] }, timing(arrival, 550));
}

// pictureVerdict returns the fate of the committed records, as a kind and a short text. A leader
// with all records does not imply that every property holds, so the text mentions that only if
// one of the pictures beside this one has lost a record. The same applies to logs that match.
export function pictureVerdict(picture, beside) {
  const list = (names) => (names.length > 1 ? `records ${names.join(', ')} are` : `record ${names[0]} is`);
  const brief = picture.lost ? `, ${picture.lost.join(', ')} lost` : '';
  if (picture.diverged) return { kind: 'lost', text: `✕ logs diverge${brief}` };
  if (picture.lost && beside.some((other) => other.diverged)) return { kind: 'partial', text: `no divergence${brief}` };
  if (picture.lost) return { kind: 'lost', text: `✕ ${list(picture.lost)} lost` };
  if (!picture.safe) return { kind: '', text: '' };
  return { kind: 'safe', text: beside.some((other) => other.lost) ? `✓ ${list(picture.safe)} kept` : '' };
}
