// Rows as a table to look at, whatever is in them.
import { bytes, h } from './console.js'

const LONGEST = 2000
export const SHORT_BYTES = 32

export const isNumber = one => ['integer', 'float', 'decimal'].includes(one.type)

/** A column of numbers, of which some may be missing. */
export const isSeries = (rows, i) => rows.some(row => isNumber(row[i])) && rows.every(row => isNumber(row[i]) || row[i].type === 'null')

/** 1.0 is not the integer 1. */
export const numeral = ({ type, value }) => (type === 'float' && Number.isInteger(value) && Math.abs(value) < 1e15 ? value.toFixed(1) : String(value))

/**
 * @param columns each with its `name`
 * @param rows of cells as Hrana has them: `{ type, value }`, and for a blob `base64`, or `length` and `hex` where it stayed at the node
 * @return the table, and a function that adds further rows
 */
export function grid(columns, rows) {
  const right = columns.map((_, i) => isSeries(rows, i) && 'number')
  const body = h('tbody')
  const append = more => body.append(...more.map(row => h('tr', null, row.map((one, i) => cell(one, right[i])))))
  append(rows)
  return {
    table: h('table', null, h('thead', null, h('tr', null, columns.map(({ name, decltype }, i) => h('th', {
      title: decltype, dir: 'auto', class: right[i]
    }, name)))), body),
    append
  }
}

function cell(one, right) {
  const { type, value } = one
  if (type === 'null') {
    return h('td', { class: right ? 'null number' : 'null' }, 'NULL')
  } else if (type === 'blob') {
    return blob(one)
  } else if (isNumber(one)) {
    return h('td.number', null, numeral(one))
  }
  const element = h('td', { dir: 'auto' }, value.length > LONGEST ? `${value.slice(0, LONGEST)}…` : value)
  if (value.length > 60 || value.includes('\n')) {
    const toggle = () => {
      element.textContent = value
      element.classList.toggle('whole')
    }
    element.classList.add('long')
    element.tabIndex = 0
    element.title = 'Click or press Enter to show more'
    element.addEventListener('click', () => getSelection().toString() || toggle())
    element.addEventListener('keydown', event => event.key === 'Enter' && toggle())
  }
  return element
}

/** A short one is mostly a key or a hash, which is looked for. */
function blob({ base64, length = Math.floor((base64.length * 3) / 4), hex }) {
  const size = `blob, ${bytes(length)}`
  const digits = () => hex ?? [...atob(base64)].map(byte => byte.charCodeAt(0).toString(16).padStart(2, '0')).join('')
  return length > 0 && length <= SHORT_BYTES ? h('td.blob', { title: size }, h('code', null, `x'${digits().toLowerCase()}'`)) : h('td.blob', null, size)
}
