// The page of a trace. It follows picture.js in one script.
const errors = [];
addEventListener('error', e => errors.push(e.message));
const data = JSON.parse(document.getElementById('data').textContent);
const $ = id => document.getElementById(id);
const root = document.documentElement, body = document.body, names = document.querySelector('.names');
const wide = e => e.getBoundingClientRect().width;
const steps = [...document.querySelectorAll('.step')], buttons = steps.map(s => s.querySelector('.col'));
const watched = [...document.querySelectorAll('#watched tbody tr')];
watched.forEach((row, i) => { row.onclick = () => show(i, true); });
const last = data.steps.length - 1;
let now = -1, showAll = false, ready = false;
let playing = 0; // the timer
const chosen = {}; // what the address keeps beside the step

// el makes an element: its text is never read as markup.
function el(name, attributes, ...children) {
  const e = document.createElement(name);
  for (const [k, v] of Object.entries(attributes || {})) if (v !== undefined && v !== false) e.setAttribute(k, v);
  e.append(...children.filter(c => c !== undefined && c !== null && c !== ''));
  return e;
}

// sides has the cluster picture of each version.
const unpack = p => ({ ...p, nodes: p.nodes.map(([node, log]) => ({ ...data.pictures.parts[node], log: data.pictures.parts[log] })) });
const sides = (data.pictures?.sides || []).map(side => side.map(unpack)).map((pictures, n, all) => {
  const name = all.length > 1 ? 'Under ' + data.names[n] : '', picture = pictureOf(name || 'Cluster'), verdict = el('span', {});
  $('cluster').append(el('div', {}, el('p', {}, el('b', {}, name), verdict), picture.root));
  return (i, animate) => {
    const { kind, text } = pictureVerdict(pictures[i], all.map(side => side[i]));
    picture.show(pictures[i], { animate });
    Object.assign(verdict, { className: { lost: 'bad', safe: 'good' }[kind] || '', textContent: text });
  };
});
body.classList.toggle('pictured', sides.length > 0);

function play(on) {
  const rewind = now === last || !playing && now === data.end;
  clearTimeout(playing);
  playing = 0;
  if (on) show(rewind ? 0 : now + 1, true);
  if (on && now < last) playing = setTimeout(() => play(true), 2200);
  $('play').textContent = playing ? 'Pause' : 'Play';
}

function show(i, scroll) {
  i = Math.max(0, Math.min(last, i));
  if (playing) play(false);
  if (i === now) return;
  sides.forEach(draw => draw(i, ready && i === now + 1));
  now = i;
  steps.forEach((s, n) => {
    n === i ? buttons[n].setAttribute('aria-current', 'step') : buttons[n].removeAttribute('aria-current');
    s.classList.toggle('here', n === i);
  });
  watched.forEach((row, n) => row.classList.toggle('here', n === i));
  if (scroll) reach();
  $('range').value = i;
  $('range').setAttribute('aria-valuetext', i ? 'Step ' + i + ': ' + (data.steps[i].event || data.steps[i].title) : 'Start');
  $('prev').disabled = $('first').disabled = i === 0;
  $('next').disabled = i === last;
  tell();
  remember();
}

// reach brings the chosen step into sight, beside the names.
function reach() {
  if (!$('overview').open) return;
  const box = $('scroll').getBoundingClientRect(), at = steps[now].getBoundingClientRect(), left = box.left + wide(names);
  const over = at.right - box.right, under = at.left - left;
  if (under >= -1 && over <= 1) return;
  // The timeline starts at the edge of a column.
  const edges = [...document.querySelectorAll('.step,.fold')].filter(wide).map(e => e.getBoundingClientRect().left - left);
  $('scroll').scrollBy({ left: under < 0 ? under : Math.min(edges.find(x => x >= over - 1) ?? under, under) });
}

// remember keeps step, mode and theme in the address, so that it leads back here.
function remember() {
  if (!ready) return;
  const p = new URLSearchParams({ step: now, ...chosen });
  try { history.replaceState(null, '', '#' + p); } catch { location.replace('#' + p); }
}

function tell() {
  const s = data.steps[now];
  const rule = [s.aside && 'the violation does not depend on this step',
    now === data.end && now < last && 'press Next to see what happens afterward'].filter(Boolean).join(' · ');
  const continued = now > data.end, title = s.event || s.title;
  const words = (s.runs || []).map((outcome, n) => 'Under ' + data.names[n] + ': ' + outcome + '. ').join('');
  const cause = now === data.causeStep ? [el('span', { class: 'chip' }, s.runs ? 'Cause under ' + data.names[0] : 'Cause'), data.cause || ''] : [];
  $('words').textContent = [s.words, s.ref && 'See ' + s.ref + '.'].filter(Boolean).join(' ');
  $('story').replaceChildren(el('b', {}, (now ? 'Step ' + now + (continued ? '' : ' of ' + data.end) + ': ' : 'Start: ') + title + '. '), words, ...cause, ' ', el('span', { class: 'rule' }, rule && '(' + rule + ')'));
  const lanes = (s.lanes || []).filter(l => showAll || l.rows.some(r => r[1] !== r[2]));
  $('changed').replaceChildren(el('h2', {}, showAll ? 'Full state' : now ? 'What this step changed' : 'Initial state'),
    s.scene ? el('pre', {}, s.scene.join('\n')) : '', ...lanes.map(card),
    lanes.length ? '' : el('p', {}, 'No displayed field changed.'));
  parts(s);
  elsewhere(s);
}

function card(lane) {
  const rows = lane.rows.filter(r => showAll || r[1] !== r[2]).map(([name, was, is]) => {
    const changed = was !== is && now > 0;
    return el('tr', { class: changed && 'chg' }, el('td', {}, name), changed && name === 'log' ? log(was, is) : el('td', {}, changed ? el('s', {}, was || 'nothing') : '', is || 'nothing'));
  });
  return el('div', { class: lane.off ? 'card off' : 'card' }, el('h3', {}, lane.name + (lane.off ? ' (not running)' : '')), el('table', {}, el('tbody', {}, ...rows)));
}

// log shows a log that changed: what stayed, what was cut, what was written.
function log(was, is) {
  const a = was ? was.split(' ') : [], b = is ? is.split(' ') : [];
  let same = 0;
  while (same < a.length && same < b.length && a[same] === b[same]) same++;
  const cut = a.slice(same).join(' '), fresh = b.slice(same).join(' ');
  return el('td', {}, el('span', { class: 'kept' }, b.slice(0, same).join(' ') + ' '), cut && el('s', { class: 'bad' }, cut), cut && ' ', fresh, b.length ? '' : ' nothing');
}

function parts(s) {
  const before = now ? data.steps[now - 1].parts || [] : [];
  const word = p => p.holds ? 'yes' : 'no';
  const rows = (s.parts || []).map((p, i) => el('tr', {},
    el('td', { class: p.holds ? 'good' : 'bad' }, before[i] && before[i].holds !== p.holds ? el('s', {}, word(before[i])) : '', word(p)), el('td', {}, p.text)));
  $('parts').replaceChildren(...rows.length ? [el('h2', {}, "The property's conditions, and whether this state meets each"), el('div', { class: 'card parts' }, el('table', {}, el('tbody', {}, ...rows)))] : []);
}

function elsewhere(s) {
  const o = s.other;
  if (!o) return $('elsewhere').replaceChildren();
  const told = [el('h2', {}, 'Under ' + data.names[1])];
  if (now === data.parting) told.push(el('p', { class: 'bad' }, 'The two versions diverge at this step.'));
  (o.extra || []).forEach(w => told.push(el('p', {}, 'Extra step first: ' + w)));
  told.push(el('p', {}, o.words));
  if (o.changes && o.changes.length) {
    told.push(el('div', { class: 'card' }, el('table', {}, el('tbody', {},
      el('tr', {}, el('td', {}, ''), el('td', {}, el('b', {}, data.names[0])), el('td', {}, el('b', {}, data.names[1]))),
      ...o.changes.map(c => el('tr', {}, el('td', {}, c.lane + ' ' + c.field), el('td', {}, c.before || 'nothing'), el('td', {}, c.after || 'nothing')))))));
  }
  $('elsewhere').replaceChildren(...told);
}

function press(id, on) { $(id).setAttribute('aria-pressed', on); return on; }
function mode(id, on) { chosen[id] = on ? 'on' : 'off'; remember(); return press(id, on); }
// single folds the timeline, unless the page has no other picture.
function single(on) { $('overview').open = !on || !sides.length; fit(); reach(); }
function toggleTimeline() {
  single($('overview').open);
  chosen.single = $('overview').open ? 'off' : 'on';
  remember();
}
function project(on) {
  body.classList.toggle('project', mode('project', on));
  fit(); reach();
  const asked = on ? root.requestFullscreen && root.requestFullscreen() : document.fullscreenElement && document.exitFullscreen();
  if (asked) asked.catch(() => 0); // without a key or a click no browser gives the whole screen
}
function all(on) { showAll = mode('all', on); tell(); }
function theme(name) { root.style.colorScheme = chosen.theme = name; remember(); }
function dark() { return getComputedStyle(root).colorScheme === 'dark' || root.style.colorScheme === '' && matchMedia('(prefers-color-scheme:dark)').matches; }

const actions = {
  play: () => play(!playing),
  first: () => show(0, true), prev: () => show(now - 1, true), next: () => show(now + 1, true),
  wrong: () => show(data.wrong, true), end: () => show(data.end, true),
  project: () => project(!body.classList.contains('project')),
  all: () => all(!showAll), theme: () => theme(dark() ? 'light' : 'dark'),
};
for (const id in actions) $(id).onclick = actions[id];
actions.single = toggleTimeline;
$('overview').firstChild.onclick = e => { e.preventDefault(); toggleTimeline(); };
actions.last = () => show(last, true);
const keys = { ' ': 'play', ArrowLeft: 'prev', ArrowRight: 'next', PageUp: 'prev', PageDown: 'next', Home: 'first', End: 'last', w: 'wrong', v: 'end', o: 'single', p: 'project', a: 'all', t: 'theme' };
addEventListener('keydown', e => {
  const act = e.key === 'Escape' && body.classList.contains('project') ? 'project' : keys[e.key];
  if (!act || act === 'play' && e.target.closest?.('button,summary') || e.ctrlKey || e.metaKey || e.altKey) return;
  e.preventDefault();
  actions[act]();
});
steps.forEach((s, i) => s.onclick = () => show(i));
$('range').oninput = e => show(+e.target.value, true);
$('timeline').append(...data.timeline.map(m => {
  const b = el('button', { class: m.class }, m.step ? 'Step ' + m.step + ': ' : 'Start: ', m.words);
  b.onclick = () => show(m.step, true);
  return el('li', {}, b);
}));

// Steps without news are folded until they are asked for.
document.querySelectorAll('.fold button').forEach(b => b.onclick = () => {
  steps.slice(+b.dataset.from, +b.dataset.until + 1).forEach(s => s.classList.remove('quiet'));
  buttons[+b.dataset.from].focus();
  b.parentNode.remove();
  fit();
});

// The steps in words, for paper.
data.steps.forEach((s, i) => {
  if (s.begins) $('told').append(el('h3', {}, s.begins));
  $('told').append(el('p', {}, el('b', {}, (i ? i + '. ' : '') + s.title + '. '), s.words || '', (s.other && s.other.words !== 'No difference.') ? ' Under ' + data.names[1] + ': ' + [...(s.other.extra || []), s.other.words].join(' ') : ''));
});

// fit sets how large the timeline is drawn: so that whole columns fill its width. On the full
// screen, it enlarges the cluster picture, or the timeline if there is no picture.
function fit() {
  const scale = z => root.style.setProperty('--z', z), full = body.classList.contains('project'), cluster = $('cluster').style;
  scale(1);
  cluster.zoom = 1;
  if (full && sides.length) {
    const room = () => innerHeight - 12 - $('cluster').getBoundingClientRect().bottom;
    for (let z = Math.max(1, Math.min(innerWidth / 680 / sides.length, 3)); (cluster.zoom = z) > .4 && room() < 0;) z -= .05;
    return;
  }
  if (!$('overview').open) return;
  const box = $('scroll'), beside = wide(names), whole = [...$('picture').children].reduce((sum, c) => sum + wide(c), 0);
  const columns = Math.max(1, Math.floor((box.clientWidth - beside) / data.width));
  let z = whole > box.clientWidth ? box.clientWidth / (beside + columns * data.width) : Math.min(box.clientWidth / whole, 1.3);
  if (full) {
    const high = [...$('picture').children].map(c => [...c.children].reduce((sum, e) => sum + e.getBoundingClientRect().height, 0));
    z = Math.min(box.clientHeight / Math.max(...high), box.clientWidth / (beside + 2 * data.width), 4);
  }
  scale(z = Math.max(1, Math.floor(z * 1000) / 1000));
  // The padding lets the last columns scroll to the edge of the names.
  $('picture').style.paddingRight = whole * z > box.clientWidth + 1 ? data.width * z + 'px' : 0;
}
addEventListener('resize', () => { fit(); reach(); });
document.addEventListener('fullscreenchange', () => { if (!document.fullscreenElement && body.classList.contains('project') && chosen.full) project(false); chosen.full = undefined; });

addEventListener('beforeprint', () => document.querySelectorAll('details.part,#more').forEach(part => { part.open = true; }));

$('wrong').hidden = data.wrong === data.end; // then the end says it all

// failing returns the boxes of the lanes that the violation is about, if they are displayed.
function failing() {
  const lanes = sides.length ? $('cluster').firstChild.querySelectorAll('[data-lane]:has([data-state=lost])') : steps[now].querySelectorAll('.frame');
  return [...lanes].map(e => e.getBoundingClientRect());
}

// reveal scrolls to the failing lane if the picture is taller than the window.
function reveal() {
  const frames = failing();
  if (!frames.length) return;
  const below = Math.max(...frames.map(r => r.bottom)) + 8 - innerHeight;
  const room = Math.min(...frames.map(r => r.top)) - document.querySelector('.bar').clientHeight;
  if (below > 0) scrollBy({ top: Math.min(below, room), behavior: 'instant' });
}

// open does what the address asks for: page.html#step=4&theme=dark&single=on,
// also project and all.
function open() {
  const asked = new URLSearchParams(location.hash.slice(1)), on = id => asked.get(id) === 'on';
  for (const id of ['single', 'project', 'all', 'theme']) if (asked.has(id)) chosen[id] = asked.get(id);
  if (asked.has('theme')) theme(asked.get('theme'));
  show(asked.has('step') ? Math.trunc(+asked.get('step')) || 0 : now < 0 ? data.end : now);
  single(asked.get('single') !== 'off');
  if (on('project') !== body.classList.contains('project')) project(on('project'));
  if (on('all') !== showAll) all(on('all'));
  reach();
  return asked;
}
addEventListener('hashchange', open);
const asked = open();
reveal();
ready = true;

// inSight reports whether a step can be seen, not hidden behind the names.
function inSight(step) {
  const at = step.getBoundingClientRect(), box = $('scroll').getBoundingClientRect();
  return at.width > 60 && at.right <= box.right + 2 && at.left >= box.left + wide(names) - 2;
}

// drawn looks at the picture: words that are whole, none that is faded, names
// that stay where they are, lanes that go through.
function drawn(check) {
  const left = names.getBoundingClientRect().left;
  $('scroll').scrollLeft = 1e6;
  check(Math.abs(names.getBoundingClientRect().left - left) < 1, 'the names do not stay beside the steps');
  const top = e => Math.round(e.querySelector('svg').getBoundingClientRect().top);
  const shown = steps.filter(wide);
  check(shown.every(s => top(s) === top(shown[0])), 'the steps are not in one row');
  document.querySelectorAll('.step svg text').forEach(t => {
    const box = t.getBBox(), i = t.closest('.step').dataset.step;
    check(box.x + box.width <= data.width + 2, 'step ' + i + ' is too narrow for: ' + t.textContent);
    check(!t.classList.contains('ms') || !/…$/.test(t.textContent), 'a message is cut: ' + t.textContent);
    for (let e = t; e && e !== body; e = e.parentElement) check(+getComputedStyle(e).opacity === 1, 'faded words in step ' + i + ': ' + t.textContent);
  });
  document.querySelectorAll('.step svg rect:not(.band)').forEach(r => check(+getComputedStyle(r).fillOpacity === 1, 'something is faded: ' + r.getAttribute('class')));
  document.querySelectorAll('.fold').forEach(f => check(top(f) === top(shown[0]) && wide(f.querySelector('svg')) >= wide(f) - 2, 'the lanes end where steps are folded'));
  reach();
}

// page.html#selftest walks through every step and control and writes what it
// found where a test can read it.
function selftest() {
  const check = (ok, what) => { if (!ok) errors.push(what); };
  const key = k => dispatchEvent(new KeyboardEvent('keydown', { key: k }));
  check(asked.has('step') || now === data.end && inSight(steps[now]), 'the page does not open with the last step of the trace fully visible');
  const outside = r => r.right <= names.getBoundingClientRect().right + 2 || r.left >= $('scroll').getBoundingClientRect().right - 4;
  check(steps.every(s => inSight(s) || outside(s.getBoundingClientRect())), 'the page opens with a column cut in half');
  check(failing().slice(0, 1).every(r => r.top >= 0 && r.bottom <= innerHeight), 'the failing lane is not visible when the page opens');
  key('Home');
  for (let i = 0; i <= last; i++) {
    check(now === i, 'at step ' + now + ', want ' + i);
    check(buttons[i].getAttribute('aria-current') === 'step', 'column ' + i + ' is not marked');
    check($('story').textContent.includes(data.steps[i].event || data.steps[i].title), 'the story of step ' + i + ' is missing');
    check(!i || !data.steps[i].lanes.length || $('changed').querySelector('.chg,p'), 'step ' + i + ' shows no change');
    check([...$('cluster').children].every((side, n) => side.querySelectorAll('[data-lane]').length === data.pictures.sides[n][i].nodes.length), 'the picture of step ' + i + ' is incomplete');
    check(inSight(steps[i]), 'column ' + i + ' is not in sight');
    check(!i || new URLSearchParams(location.hash.slice(1)).get('step') === '' + i, 'the address of step ' + i + ' is ' + location.hash);
    i % 3 ? key(i % 3 > 1 ? 'PageDown' : 'ArrowRight') : $('next').click();
  }
  check(now === last && $('next').disabled, 'the walk does not end at the last step');
  $('first').click(); check(now === 0 && $('prev').disabled, 'First');
  key('w'); check(now === data.wrong, 'w leads to ' + now);
  key('v'); check(now === data.end, 'v leads to ' + now);
  $('range').value = 0; $('range').dispatchEvent(new Event('input')); check(now === 0, 'the slider leads to ' + now);
  buttons[last].click(); check(now === last, 'a click on a column leads to ' + now);
  document.querySelectorAll('#timeline button').forEach((b, i) => { b.click(); check(now === data.timeline[i].step, 'timeline ' + i); });
  drawn(check);
  document.querySelectorAll('.fold button').forEach(b => { const s = steps[+b.dataset.from]; b.click(); check(s.getBoundingClientRect().width > 60, 'a run of steps does not unfold'); });
  drawn(check);
  key('End'); $('play').click(); check(now === 0 && $('play').textContent === 'Pause', 'Play does not restart the trace');
  key('v'); check($('play').textContent === 'Play', 'a key does not stop the player');
  const few = $('changed').querySelectorAll('tr').length;
  key('a'); check($('changed').querySelectorAll('tr').length >= few, 'a shows less'); key('a');
  key('o'); check(!sides.length || !$('overview').open && wide($('cluster')), 'o does not hide the timeline'); key('o');
  key('p');
  check(body.classList.contains('project') && $('project').getAttribute('aria-pressed') === 'true', 'p does not fill the screen');
  check(parseFloat(getComputedStyle($('story')).fontSize) >= 20 && (sides.length ? $('cluster').getBoundingClientRect().bottom <= innerHeight : inSight(steps[now])), 'nobody reads that from the last row');
  check(location.hash.includes('project=on'), 'the address does not say that the screen is filled');
  key('Escape'); check(!body.classList.contains('project'), 'Escape does not leave');
  const before = getComputedStyle(document.body).backgroundColor;
  key('t'); check(getComputedStyle(document.body).backgroundColor !== before, 'light and dark are the same'); key('t');
  const asWas = location.hash;
  location.hash = 'step=1&theme=dark&all=on'; open();
  check(now === Math.min(1, last) && dark() && showAll, 'an address with step, theme and mode is not followed');
  location.hash = asWas; open();
  check($('told').querySelectorAll('p').length === last + 1, 'the steps in words are not all there');
  document.querySelectorAll('button,input').forEach(b => check(b.textContent.trim() || b.getAttribute('aria-label'), 'a control without a name: ' + b.id));
  document.querySelectorAll('[aria-label]').forEach(e => { if (e.matches('button') && /[a-z]/i.test(e.textContent)) check(e.getAttribute('aria-label').includes(e.textContent.trim()), 'a name without its words: ' + e.textContent); });
  check(root.scrollWidth <= innerWidth + 1, 'the page is wider than the window: ' + root.scrollWidth);
  root.dataset.selftest = errors.length ? 'failed: ' + errors.join('; ') : 'passed ' + (last + 1) + ' states';
}
if (asked.has('selftest')) { single(false); reveal(); selftest(); }
