// The page of a TLA+ trace. It follows stateview.js in one script.
/* global traceViewOf, partOfState */
const data = JSON.parse(document.getElementById('data').textContent);
const $ = (id) => document.getElementById(id);
const last = data.steps.length - 1;

// Each step has an edit that turns the previous state's JSON into its own. The page keeps
// the latest text and some checkpoints, because all states together can be very large.
const checkpoints = new Map([[-1, '']]);
const spacing = Math.max(16, Math.ceil(Math.sqrt(last)));
const parsed = new Map();
let cursor = { step: -1, text: '' };

function variables(step) {
  if (parsed.has(step)) return parsed.get(step);
  let from = step;
  while (from !== cursor.step && !checkpoints.has(from)) from--;
  let text = checkpoints.get(from) ?? cursor.text;
  for (let i = from + 1; i <= step; i++) {
    const old = text;
    text = data.steps[i].edit?.map((p) => (typeof p === 'string' ? p : old.slice(p[0], p[0] + p[1]))).join('') ?? old;
    if (i % spacing === 0) checkpoints.set(i, text);
  }
  cursor = { step, text };
  if (parsed.size > 8) parsed.clear();
  return parsed.set(step, JSON.parse(text)).get(step);
}

// watchOf returns an expression that the export evaluated, or else a part of the state.
function watchOf(text) {
  const exported = data.watches?.find((w) => w.text === text);
  if (exported) return { text, error: exported.error, value: (i) => exported.values?.[i] };
  if (partOfState(variables(0), text)) return { text, value: (i) => partOfState(variables(i), text) };
  const error = 'this page can watch only a variable or a part of one; export the trace with mc show --watch, or open it with mc explore';
  return { text, error, value: () => undefined };
}

let at = last;
let trace;
const watched = () => trace.watches.map((w) => w.text);
const view = traceViewOf({
  jump: (i) => show(i),
  watch: (text) => show(at, [...watched(), text]),
  unwatch: (text) => show(at, watched().filter((other) => other !== text)),
  watchLabel: 'Watch a part of the state at every step, such as x[1].field',
});
$('steps').replaceWith(view.steps);
$('state').append(view.state);

function show(step, watches) {
  at = Math.max(0, Math.min(last, step));
  if (watches) trace = { count: last + 1, step: (i) => data.steps[i], variables, watches: watches.map(watchOf) };
  const { title, ref } = data.steps[at];
  const place = Object.assign(document.createElement('small'), { textContent: ref || '' });
  $('title').replaceChildren(at ? `Step ${at} · ${title.length > 300 ? `${title.slice(0, 300)}…` : title} ` : title, place);
  $('prev').disabled = at === 0;
  $('next').disabled = at === last;
  view.show(trace, at);
  const address = new URLSearchParams([['step', at], ...watched().map((text) => ['watch', text])]);
  if (document.documentElement.style.colorScheme) address.set('theme', document.documentElement.style.colorScheme);
  try {
    history.replaceState(null, '', `#${address}`);
  } catch {
    // Some browsers limit how often the address changes.
  }
}

function openAddress() {
  const asked = new URLSearchParams(location.hash.slice(1));
  const watches = new Set([...(data.watches || []).map((w) => w.text), ...asked.getAll('watch')]);
  document.documentElement.style.colorScheme = asked.get('theme') || '';
  show(asked.has('step') ? parseInt(asked.get('step'), 10) || 0 : last, [...watches]);
}

$('prev').onclick = () => show(at - 1);
$('next').onclick = () => show(at + 1);
$('theme').onclick = () => {
  const { style } = document.documentElement;
  const dark = style.colorScheme ? style.colorScheme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  style.colorScheme = dark ? 'light' : 'dark';
  show(at);
};
addEventListener('keydown', (e) => {
  const move = { ArrowLeft: -1, ArrowRight: 1, PageUp: -1, PageDown: 1 }[e.key];
  if (!move || e.ctrlKey || e.metaKey || e.altKey || e.target.closest?.('input, select, [tabindex="0"]')) return;
  e.preventDefault();
  show(at + move);
});
addEventListener('hashchange', openAddress);
openAddress();
