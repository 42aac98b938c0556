// What there is in the database: tables, their columns and indexes, which refers to which, and the first rows.
import { liveChanges } from './changes.js'
import { h, isDown, may, plural, read, sentence, svg } from './console.js'
import { SHORT_BYTES, grid } from './grid.js'
import { importButton } from './import.js'
import { quoted } from './text.js'

const FIRST_ROWS = 50
const LONGEST = 300
/** A letter for the type, and the value as text, as JavaScript has no long integers. What is long stays at the node. */
const told = value => `substr(typeof(${value}), 1, 1) || CASE typeof(${value})
  WHEN 'blob' THEN length(${value}) || ' ' || hex(substr(${value}, 1, ${SHORT_BYTES}))
  WHEN 'text' THEN substr(${value}, 1, ${LONGEST + 1}) ELSE ${value} END`
/** The driver and Hibernate keep a sequence in a table with these columns, or only the first. */
const SEQUENCE_COLUMNS = ['next_val', 'increment_by', 'start_with', 'max_value', 'is_owned']
const isSequence = ({ columns }) => columns[0]?.name === SEQUENCE_COLUMNS[0] && columns.every(column => SEQUENCE_COLUMNS.includes(column.name))
const link = name => `#tables/${encodeURIComponent(name)}`

export default function tables(root) {
  const filter = h('input', { type: 'search', placeholder: 'Find a table', 'aria-label': 'Find a table', input: list })
  const names = h('ul')
  const importer = () => may('write') && importButton(name => { location.hash = link(name); return load().then(() => show(name)) })
  const side = h('nav.side', { 'aria-label': 'Tables' }, filter, names, importer())
  const detail = h('div.detail')
  root.append(side, detail)
  let schema = { tables: [], sequences: [], keys: [], indexes: [] }
  let current

  async function load() {
    const [objects, columns, keys, indexes] = await read(
      `SELECT name, type, sql FROM sqlite_schema WHERE type IN ('table', 'view') AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\' ORDER BY name COLLATE NOCASE`,
      `SELECT m.name AS "table", c.* FROM sqlite_schema m, pragma_table_xinfo(m.name) c WHERE m.type = 'table' AND c.hidden <> 1`,
      `SELECT m.name AS "table", k."table" AS target, group_concat(k."from", ', ') AS source, group_concat(k."to", ', ') AS "to", k.on_delete
        FROM sqlite_schema m, pragma_foreign_key_list(m.name) k WHERE m.type = 'table' GROUP BY m.name, k.id`,
      `SELECT m.name AS "table", i.name, i."unique", i.origin, i.partial,
        (SELECT group_concat(coalesce(x.name, '…'), ', ') FROM pragma_index_info(i.name) x) AS columns
        FROM sqlite_schema m, pragma_index_list(m.name) i WHERE m.type = 'table'`)
    // SQLite finds a table in any case of its letters.
    const known = new Map(objects.map(table => [table.name.toLowerCase(), table.name]))
    const all = objects.map(table => ({ ...table, columns: columns.filter(column => column.table === table.name) }))
    schema = {
      tables: all.filter(table => !isSequence(table)),
      sequences: all.filter(isSequence).map(sequence => sequence.name),
      keys: keys.map(key => ({ ...key, target: known.get(key.target.toLowerCase()) ?? key.target, missing: !known.has(key.target.toLowerCase()) })),
      indexes
    }
  }

  function list() {
    const wanted = filter.value.toLowerCase()
    names.replaceChildren(...schema.tables.filter(table => table.name.toLowerCase().includes(wanted)).map(table => h('li', null,
      h('a', { href: link(table.name), 'aria-current': table.name === current && 'page', dir: 'auto' }, table.name),
      table.type === 'view' && h('small.muted', null, 'view'))))
  }

  async function show(name) {
    const table = schema.tables.length === 1 ? schema.tables[0] : schema.tables.find(one => one.name === name)
    current = table?.name
    side.hidden = !schema.tables.length
    list()
    if (!schema.tables.length) {
      detail.replaceChildren(h('div.card.empty', null, h('h1', null, 'No tables yet'),
        h('p.muted', null, isDown() ? 'Tables can’t be created while the cluster accepts no writes.'
          : may('write') ? 'The SQL editor has an example to start from.' : 'Creating a table requires the role write.'),
        may('write') && !isDown() && [h('a.button', { href: '#sql' }, 'Create a table'), ' ', importer()]), sequences())
    } else if (!table) {
      detail.replaceChildren(h('div.card', null, h('h1', null, counted(schema.tables)), drawing(schema, schema.tables)), sequences())
    } else {
      await showTable(table)
    }
  }

  const sequences = () => (schema.sequences.length ? h('p.card.muted.sequences', null, `Sequences: ${schema.sequences.join(', ')}`) : '')

  async function showTable(table) {
    const { name } = table
    if (table.type === 'view') { // asked for alone, as one whose table is gone has none
      [table.columns] = await read(['SELECT * FROM pragma_table_xinfo(?)', name]).catch(() => [[]])
      if (current !== name) {
        return // another has been chosen meanwhile
      }
    }
    const description = h('div', null, about(table))
    const heading = h('h2', null, 'Rows')
    const rows = h('div.scroll', { tabindex: 0 }, h('p.muted', null, 'Reading…'))
    const editor = h('a', { href: `#sql/${encodeURIComponent(`SELECT * FROM ${quoted(name)} LIMIT 100;\n`)}` }, 'Open in the editor')

    async function readRows() {
      // Without its table, SQLite would take the name of a column that is gone for a text.
      const values = table.columns.map((column, i) => `${told(`t.${quoted(column.name)}`)} AS v${i}`)
      const [found] = await read(`SELECT ${values.join(', ') || '*'} FROM ${quoted(name)} t LIMIT ${FIRST_ROWS}`)
      heading.textContent = found.length < FIRST_ROWS ? plural(found.length, 'row') : `The first ${FIRST_ROWS} rows`
      rows.replaceChildren(found.length ? grid(table.columns, found.map(row => values.map((_, i) => cellOf(row[`v${i}`])))).table
        : h('p.muted', null, 'No rows.'))
    }

    async function renew() {
      const [[stored]] = await read([`SELECT sql FROM sqlite_schema WHERE type = 'table' AND name = ?`, name])
      if (stored && stored.sql !== table.sql) {
        await load()
        table = schema.tables.find(one => one.name === name) ?? table
        description.replaceChildren(about(table))
      }
      await readRows()
    }

    const showProblem = e => rows.replaceChildren(h('p.problem', null, e.message))
    detail.replaceChildren(description,
      table.type === 'table' ? liveChanges(name, () => renew().catch(showProblem)) : '',
      h('div.card', null, h('div.title', null, heading, editor), rows),
      schema.tables.length === 1 ? sequences() : '') // there is no overview then
    await readRows().catch(showProblem)
  }

  function about(table) {
    const keys = schema.keys.filter(key => key.table === table.name)
    const from = schema.keys.filter(key => key.target === table.name && key.table !== table.name)
    const indexes = schema.indexes.filter(index => index.table === table.name)
    const near = schema.tables.filter(one => one === table || keys.some(key => key.target === one.name) || from.some(key => key.table === one.name))
    return h('div.card', null,
      h('h1', { dir: 'auto' }, table.name),
      h('div.scroll', { tabindex: 0 }, h('table.wide', null,
        h('thead', null, h('tr', null, ['Column', 'Type', ''].map(name => h('th', null, name)))),
        h('tbody', null, table.columns.map(column => h('tr', null,
          h('td', { dir: 'auto' }, column.name), h('td.muted', null, column.type),
          h('td', null, marks(column).map(mark => h('span.mark', { title: mark }, mark)),
            keys.filter(key => key.source.split(', ').includes(column.name)).map(target))))))),
      indexes.length > 0 && h('ul.indexes', null, h('li', null, h('b', null, 'Indexes')), indexes.map(index => h('li', null,
        index.columns, index.origin === 'c' && h('span.muted', null, ` ${index.name}`), [
          index.origin === 'pk' && 'key', index.unique && index.origin !== 'pk' && 'unique', index.partial && 'partial'
        ].filter(Boolean).map(mark => h('span.mark', null, mark))))),
      near.length > 1 && drawing(schema, near, table.name),
      h('details', null, h('summary', null, 'CREATE statement'), h('pre', null, table.sql)))
  }

  return {
    async open(name) {
      try {
        await load()
        await show(name)
      } catch (e) {
        detail.replaceChildren(h('div.card.failed', { role: 'alert' }, sentence(e.message)))
      }
    }
  }
}

function counted(all) {
  const views = all.filter(one => one.type === 'view').length
  const tables = all.length - views
  return [tables && plural(tables, 'table'), views && plural(views, 'view')].filter(Boolean).join(', ')
}

function target({ target: table, to, missing }) {
  const name = `${table}${to ? `.${to}` : ''}`
  return h('span.target', null, '→ ', missing ? `${name}, which is missing` : h('a', { href: link(table) }, name))
}

function marks(column) {
  return [column.pk && 'key', column.notnull && !column.pk && 'not null', column.hidden > 1 && 'generated',
    column.dflt_value != null && `default ${column.dflt_value}`].filter(Boolean)
}

/** What {@link told} says of a value, as a cell. */
function cellOf(told) {
  const text = told?.slice(1)
  if (told === null) {
    return { type: 'null' }
  } else if (told[0] === 'b') {
    const [length, hex] = text.split(' ')
    return { type: 'blob', length: Number(length), hex }
  }
  return told[0] === 't' ? { type: 'text', value: text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text }
    : { type: told[0] === 'i' ? 'integer' : 'float', value: text }
}

// --- The drawing

const HEIGHT = 36
const ROOM = 14
const WIDE = { box: 168, gap: 72, letters: 20 }
const NARROW = { box: 112, gap: 40, letters: 13 }

/** Tables stand to the right of those that they refer to, and each arrow leads from one that refers to the other. */
function drawing({ keys }, tables, current) {
  const { box, gap, letters } = innerWidth < 720 ? NARROW : WIDE
  const shown = new Set(tables.map(table => table.name))
  const arrows = keys.filter(key => shown.has(key.table) && shown.has(key.target) && key.table !== key.target)
  const linked = tables.filter(table => arrows.some(key => key.table === table.name || key.target === table.name))
  if (!linked.length) {
    return h('ul.tiles', null, tables.map(table => h('li', null, h('a', { href: link(table.name), dir: 'auto' }, table.name))))
  }
  const depth = new Map(linked.map(table => [table.name, 0]))
  for (let round = 0; round < linked.length && round < 12; round++) { // circles end by themselves
    arrows.forEach(key => depth.set(key.table, Math.max(depth.get(key.table), Math.min(11, depth.get(key.target) + 1))))
  }
  // What others refer to stands next to them, or their arrows would cross the drawing.
  linked.map(table => table.name).sort((a, b) => depth.get(b) - depth.get(a)).forEach(name => {
    const after = arrows.filter(key => key.target === name).map(key => depth.get(key.table) - 1)
    depth.set(name, Math.max(depth.get(name), after.length ? Math.min(...after) : 0))
  })
  const used = [...new Set(depth.values())].sort((a, b) => a - b)
  const columns = used.map(level => linked.filter(table => depth.get(table.name) === level))
  const tallest = Math.max(...columns.map(column => column.length))
  const place = new Map()
  columns.forEach((column, x) => column.forEach((table, y) => place.set(table.name, {
    x: x * (box + gap) + 1, y: (y + (tallest - column.length) / 2) * (HEIGHT + ROOM) + 1
  })))
  const [width, height] = [columns.length * (box + gap) - gap + 2, tallest * (HEIGHT + ROOM) - ROOM + 2]
  const alone = tables.filter(table => !linked.includes(table))
  return h('div', null,
    h('div.scroll.drawing', { tabindex: 0 }, svg('svg', { width, height, viewBox: `0 0 ${width} ${height}`, role: 'img', 'aria-label': 'Foreign keys between tables' },
      svg('defs', {}, svg('marker', { id: 'tip', viewBox: '0 0 8 8', refX: 7, refY: 4, markerWidth: 8, markerHeight: 8, orient: 'auto' },
        svg('path', { d: 'M0 0 L8 4 L0 8 z', class: 'tip' }))),
      ...arrows.map(key => {
        const [from, to] = [place.get(key.table), place.get(key.target)]
        const back = to.x < from.x
        const [x1, x2] = [back ? from.x : from.x + box, back ? to.x + box + 2 : to.x - 2]
        const [y1, y2, bend] = [from.y + HEIGHT / 2, to.y + HEIGHT / 2, (back ? -1 : 1) * gap * 0.6]
        return svg('path', { class: 'arrow', d: `M${x1} ${y1} C${x1 + bend} ${y1} ${x2 - bend} ${y2} ${x2} ${y2}`, 'marker-end': 'url(#tip)' },
          svg('title', {}, `${key.table}.${key.source} refers to ${key.target}`))
      }),
      ...linked.map(({ name }) => {
        const { x, y } = place.get(name)
        const short = [...name].length > letters ? `${[...name].slice(0, letters - 1).join('')}…` : name
        return svg('a', { href: link(name), class: name === current ? 'box current' : 'box' },
          svg('rect', { x, y, width: box, height: HEIGHT, rx: 8 }),
          svg('text', { x: x + box / 2, y: y + HEIGHT / 2 + 5, 'text-anchor': 'middle' }, short), svg('title', {}, name))
      }))),
    alone.length > 0 && h('ul.tiles', null, alone.map(table => h('li', null, h('a', { href: link(table.name), dir: 'auto' }, table.name)))))
}
