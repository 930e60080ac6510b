// The start: what there is to explore.
import { chip, el, prose, show } from './dom.js';
import { addressOf, emptyState } from './address.js';
import { byPurpose, matching, stated, withoutVariants } from './catalog.js';
import { impactLabel, publicRefs } from './labels.js';
import { showcaseOf } from './showcase.js';

// startScreen plays the main comparisons, and lists the catalog below them. If the catalog
// has not arrived yet, the page draws this screen again when it does.
export function startScreen(app) {
  const showcase = app.tabs?.length ? showcaseOf(app, app.tabs) : null;
  const catalog = app.home.pending ? null : catalogOf(app, showcase ? 'h2' : 'h1');
  return {
    root: el('div', {}, showcase?.root, catalog?.root ?? el('p', { class: 'start dim' }, 'Loading the catalog …')),
    title: 'Home',
    update: (state) => showcase?.open(state),
    key: (e) => showcase?.key(e),
    leave() {
      showcase?.stop();
      catalog?.stop();
    },
  };
}

// catalogOf lists the lessons, specs and models, and searches them.
function catalogOf(app, heading) {
  const list = el('div', { class: 'subjects' });
  const properties = el('div', { class: 'subjects' });
  const count = el('p', { class: 'dim', role: 'status' });
  const field = el('input', {
    type: 'search',
    id: 'search',
    'data-field': 'search',
    placeholder: 'A topic, KIP or ticket, such as "data loss"',
    autocomplete: 'off',
  });
  const root = el(
    'div',
    { class: 'start' },
    el(heading, { class: 'catalog-title' }, 'Explore a model step by step'),
    el(
      'p',
      { class: 'lead' },
      'Take a lesson, or open a bug to play it beside its fix. In every example, you can also choose each step yourself.',
    ),
    app.home.cluster &&
      el('p', {}, el('a', { href: addressOf(emptyState('cluster')) }, 'Assess the risks of my cluster')),
    el('label', { class: 'search', for: 'search' }, el('span', {}, 'Search'), field),
    properties,
    count,
    list,
  );
  const all = [
    ...(app.home.lessons || []).map((s) => ({ ...s, kind: 'lesson' })),
    ...app.home.specs.map((s) => ({ ...s, kind: 'spec' })),
    ...app.home.models.map((s) => ({ ...s, kind: 'model', group: 'models' })),
  ];
  const usual = commonest(all.map((s) => s.model).filter(Boolean));
  const fill = () => {
    show(properties, propertiesOf(stated(app.home.guarantees || [], field.value)));
    fillSubjects(list, count, all, usual, field.value);
  };
  let later = 0;
  field.addEventListener('input', () => {
    clearTimeout(later);
    later = setTimeout(fill, 60);
  });
  fill();
  return { root, stop: () => clearTimeout(later) };
}

// propertiesOf lists properties, each with a link to a spec that violates it.
function propertiesOf(guarantees) {
  const item = (g) =>
    el(
      'li',
      {},
      el(
        'a',
        { href: addressOf({ ...emptyState('run'), place: { spec: g.spec } }), 'data-property': g.name },
        el('span', { class: 'title' }, el('span', { class: 'name' }, g.name), ': ', prose(g.doc)),
        el('span', { class: 'sub' }, 'Open a spec that violates this property: ', el('span', { class: 'name' }, g.spec)),
      ),
    );
  if (guarantees.length === 0) return [];
  return [el('section', { class: 'subject-group' }, el('h2', {}, 'Properties'), el('ul', {}, guarantees.map(item)))];
}

// commonest is the name that comes most often: the model that needs no mention.
function commonest(names) {
  const count = new Map();
  names.forEach((n) => count.set(n, (count.get(n) || 0) + 1));
  return [...count].sort((a, b) => b[1] - a[1]).map(([n]) => n)[0];
}

const opened = 40; // so many subjects of a group are shown before somebody asks for more

function fillSubjects(list, count, all, usual, text) {
  const catalog = new Set(withoutVariants(all));
  const variants = all.length - catalog.size;
  let groups = byPurpose([...catalog]);
  count.textContent = `Showing ${catalog.size} lessons, specs and models.`;
  if (text.trim() !== '') {
    const found = matching(all, text);
    const main = found.filter((s) => catalog.has(s));
    groups = [
      { title: 'Search results', open: true, entries: main },
      { title: 'More examples', open: main.length === 0, entries: found.filter((s) => !catalog.has(s)) },
    ].filter((g) => g.entries.length > 0);
    count.textContent = `Showing ${found.length} of ${all.length} lessons, specs and models.`;
  } else if (variants > 0) {
    count.textContent += ` The search also finds ${variants} more examples, such as each bug's scenario with its fix.`;
  }
  list.dataset.query = text;
  show(
    list,
    groups.map((g) => groupOfSubjects(g.title, g.entries, usual, g.open || all.length < opened)),
  );
}

function groupOfSubjects(name, subjects, usual, open) {
  return el(
    'details',
    { class: 'subject-group', 'data-group': name, open },
    el(
      'summary',
      {},
      el('h2', {}, name),
      ' ',
      el('span', { class: 'dim' }, subjects.length),
    ),
    el(
      'ul',
      {},
      subjects.map((s) => subjectOf(s, usual)),
    ),
  );
}

const kindLabels = { lesson: 'Lesson', model: 'Model' };

// screenOfSubject returns the screen that a catalog entry opens.
function screenOfSubject(s) {
  if (s.kind === 'lesson') return { ...emptyState('lesson'), lesson: s.name };
  if (s.plays) return { ...emptyState('play'), example: s.name };
  return { ...emptyState('run'), place: { [s.kind]: s.name } };
}

function subjectOf(s, usual) {
  return el(
    'li',
    {},
    el(
      'a',
      {
        href: addressOf(screenOfSubject(s)),
        'data-action': 'open',
        'data-kind': s.kind,
        'data-name': s.name,
      },
      el('span', { class: 'title' }, s.title),
      el(
        'span',
        { class: 'sub' },
        s.kind === 'spec' ? 'In a terminal: mc check ' : `${kindLabels[s.kind]}: `,
        el('span', { class: 'name' }, s.name),
        s.kind === 'spec' && s.model !== usual && ` · Model: ${s.model}`,
        publicRefs(s.refs).length > 0 && ` · See ${publicRefs(s.refs).join(', ')}`,
      ),
    ),
    s.impact && chip(impactLabel(s.impact), s.lost ? 'bad' : 'warn'),
  );
}
