// Filters the rows of the matrix, and shows a cell's details without leaving the table.
(() => {
  const form = document.getElementById('filter');
  if (!form) return;
  const { text, version } = form.elements;
  const rows = [...document.querySelectorAll('tr[data-row]')].map((row) => {
    const section = document.getElementById(row.dataset.row).parentElement;
    // The search covers the row's own description, not the other bugs that its cells mention.
    const words = [...section.querySelectorAll('h3, [data-search]')].map((e) => e.textContent).join(' ');
    return { row, section, words: words.toLowerCase() };
  });

  function filter() {
    const terms = text.value.toLowerCase().split(/\s+/);
    for (const { row, section, words } of rows) {
      const fails = version.value === '' || row.cells[Number(version.value) + 1].hasAttribute('data-fails');
      row.hidden = section.hidden = !(fails && terms.every((term) => words.includes(term)));
    }
    for (const group of document.querySelectorAll('tbody')) {
      group.hidden = !!group.querySelector('[data-row]') && !group.querySelector('[data-row]:not([hidden])');
    }
    form.querySelector('output').textContent = `${rows.filter(({ row }) => !row.hidden).length} of ${rows.length} rows`;
  }
  form.addEventListener('input', filter);
  form.addEventListener('submit', (event) => event.preventDefault());
  form.hidden = false;
  filter();

  const dialog = document.querySelector('dialog');
  document.querySelector('table').addEventListener('click', (event) => {
    const link = event.target.closest('td > a[href^="#"]');
    if (!link) return;
    event.preventDefault();
    const item = document.getElementById(link.getAttribute('href').slice(1));
    const copy = item.closest('section').cloneNode(true);
    copy.querySelector('ul').replaceChildren(item.cloneNode(true));
    for (const e of copy.querySelectorAll('[id]')) e.removeAttribute('id');
    dialog.querySelector('div').replaceChildren(copy);
    dialog.showModal();
  });
  dialog.addEventListener('click', (event) => {
    if (event.target.closest('button') || event.target === dialog) dialog.close();
  });
})();
