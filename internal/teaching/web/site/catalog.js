// Groups and searches the lessons, specs and models of the home page.
import { impactLabel } from './labels.js';

// withoutVariants returns the entries that users browse. If the program has no catalog, these are all entries.
export function withoutVariants(entries) {
  return entries.some((s) => s.section) ? entries.filter((s) => s.kind !== 'spec' || s.section) : entries;
}

const kindTitles = { lesson: 'Lessons', model: 'Models with default constants' };

// byPurpose groups the entries by their section of the catalog, or else by directory.
// The lessons and the first group of specs are open.
export function byPurpose(entries) {
  const groups = new Map();
  const firstSpec = entries.find((s) => s.kind === 'spec');
  for (const entry of entries) {
    const title = kindTitles[entry.kind] || entry.section || (entry.group === '.' ? 'Specs' : entry.group);
    if (!groups.has(title)) groups.set(title, { title, open: entry.kind === 'lesson' || entry === firstSpec, entries: [] });
    groups.get(title).entries.push(entry);
  }
  return [...groups.values()];
}

// Each pattern matches the usual ways to write one concept, in queries and in entries.
const concepts = [
  /\b(legacy( mode| truncation)?|epochtruncation=false)\b/,
  /\b(epoch mode|epochtruncation=true)\b/,
  /\b(data ?loss|los(t|es?|ing) data)\b/,
  /\b(unclean (leader )?elections?( enable)?|elected uncleanly)\b/,
  /\b((isr )?expan(sions?|ds?|ded|ding)( the isr| isr)?|(re)?join(s|ed|ing)? the isr)\b/,
  /\b(isr )?shrink(s|ing)?( the isr| isr)?\b/,
  /\b(hwm?|high water ?marks?)\b/,
  /\b(leo|log end offsets?)\b/,
  /\b(elr|eligible leader replicas?)\b/,
  /\bmin (isr|in ?sync replicas)\b/,
  /\balter ?(partition|isr)\b/,
  /\btruncat(e[sd]?|ions?|ing)\b/,
  /\bdiverg(e[sd]?|ence|ing)\b/,
  /\b(power (failures?|loss|outages?)|loses? power|lossy crash(es)?)\b/,
];

// normalized treats hyphens, underscores and dots before letters as spaces, so "KIP-101" and "3.9" stay whole.
function normalized(...texts) {
  return texts
    .join(' ')
    .toLowerCase()
    .replace(/[-_.](?=[a-z])|["\s]+/g, ' ');
}

// termsOf returns one test for each concept or word of a query.
function termsOf(query) {
  let rest = normalized(query);
  const terms = [];
  for (const concept of concepts) {
    if (concept.test(rest)) terms.push((text) => concept.test(text));
    rest = rest.replace(concept, ' ');
  }
  for (const word of rest.split(' ').filter(Boolean)) terms.push((text) => text.includes(word));
  return terms;
}

// stated returns the properties that a query names, or whose guarantee it states. Starter specs come first.
export function stated(guarantees, query) {
  const terms = termsOf(query.replace(/\b(an?|the|is|are|of|can|must|be)\b|'s|[?.]\s*$/gi, ' '));
  const states = (text) => terms.length > 1 && terms.every((has) => has(normalized(text)));
  return guarantees.filter((g) => [g.name, ...g.phrases].some(states)).sort((a, b) => !a.starter - !b.starter);
}

// matching returns the entries that contain every term of a query, best match first.
export function matching(entries, query) {
  const terms = termsOf(query);
  const score = (s) => {
    const heading = normalized(s.name, s.title, ...(s.refs || []), s.lost ? 'data loss' : '');
    const body = normalized(s.kind, s.group, s.model, s.impact, impactLabel(s.impact), s.keywords);
    if (!terms.every((has) => has(heading) || has(body))) return 0;
    return 1 + terms.filter((has) => has(heading)).length;
  };
  return entries // ties keep the order of the catalog
    .map((entry) => ({ entry, score: score(entry) }))
    .filter((hit) => hit.score > 0)
    .sort((a, b) => b.score - a.score)
    .map((hit) => hit.entry);
}
