// The fields for the values of parameters, and the types that their texts stand for.
import { h } from './console.js'
import { numeral } from './grid.js'
import { session } from './session.js'
import { POSTGRESQL, is, parameters, verbOf } from './text.js'

const NULL = { type: 'null' }
const NUMBER = /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i
const HINT = '12 is a number, \'12\' and plum are text, and NULL is no value'

const isNumbered = name => /^[?$]\d+$/.test(name)

/** A field that has to be filled in, or whose type has to be chosen. */
export class MissingValue extends Error {
  constructor(message, control) {
    super(message)
    this.control = control
  }
}

/**
 * A field keeps its value while it is not shown. All uses of a name share one. That of a ? or $1 belongs to its place in the
 * text, which the editor tracks through edits.
 *
 * @param isTypedColumn whether a name is that of a column with a type
 */
export function parameterFields(editor, isTypedColumn) {
  const element = h('div.values')
  const byName = new Map()
  const byMark = new WeakMap()

  function fieldOf({ name, uses }, { tokens }) {
    if (!isNumbered(name)) {
      return byName.get(name) ?? byName.set(name, field()).get(name)
    }
    const [from, to] = [editor.posFromIndex(tokens[uses[0]].start), editor.posFromIndex(tokens[uses[0]].start + 1)]
    const mark = editor.findMarks(from, to).find(one => byMark.has(one)) ?? editor.markText(from, to, { clearWhenEmpty: true })
    return byMark.get(mark) ?? byMark.set(mark, field()).get(mark)
  }

  /** Shows the fields of these statements. */
  function show(all) {
    const places = new Map()
    all.forEach((statement, i) => parameters(statement).filter(({ uses }) => uses.length).forEach(parameter => {
      const one = fieldOf(parameter, statement)
      const isOfOne = all.length > 1 && isNumbered(parameter.name)
      one.rename(isOfOne ? `${parameter.name} of statement ${i + 1}` : parameter.name)
      places.set(one, [...places.get(one) ?? [], ...parameter.uses.map(use => typeAt(statement, use, isTypedColumn))])
    }))
    places.forEach((types, one) => one.expect(new Set(types).size === 1 ? types[0] : ''))
    const labels = [...places.keys()].map(one => one.label)
    if (labels.length !== element.children.length || labels.some((label, i) => label !== element.children[i])) {
      element.replaceChildren(...labels)
    }
  }

  /**
   * Returns the values of a statement whose fields are shown.
   *
   * @param mayBeEmpty whether an empty field is NULL, and not a MissingValue
   */
  const argumentsOf = (statement, mayBeEmpty) => parameters(statement)
    .map(parameter => (parameter.uses.length ? fieldOf(parameter, statement).value(mayBeEmpty) : NULL))

  return { element, show, argumentsOf }
}

/** A text such as 01067 or 1.10 is another as a number, so its field then has a choice of the two. */
function field() {
  const name = h('code')
  const input = h('input', { title: HINT, input: offerChoice })
  const choice = h('select', { hidden: true, 'aria-label': 'Type', change: () => { isChosen = choice.value !== '' } },
    h('option', { value: '' }, 'number or text?'), h('option', null, 'number'), h('option', null, 'text'))
  let isChosen = false
  let expected = ''

  function offerChoice() {
    choice.hidden = !isAmbiguous(input.value)
  }

  function value(mayBeEmpty) {
    const text = input.value.trim()
    if (/^null$/i.test(text) || (text === '' && mayBeEmpty)) {
      return NULL
    } else if (text === '') {
      throw new MissingValue(`Enter a value for ${name.textContent}: ${HINT}.`, input)
    } else if (/^'.*'$/s.test(text)) {
      return { type: 'text', value: text.slice(1, -1).replaceAll('\'\'', '\'') }
    } else if (isAmbiguous(input.value) && choice.value === '') {
      throw new MissingValue(`Choose whether ${text} is a number or a text.`, choice)
    }
    // PostgreSQL compares no text column with a number, but reads a text as any column's type.
    const isLeftToColumn = session.dialect === POSTGRESQL && expected === 'text'
    const isNumber = isAmbiguous(input.value) ? choice.value === 'number' : NUMBER.test(text) && !isLeftToColumn
    return isNumber ? numberOf(text) : { type: 'text', value: input.value }
  }

  return {
    label: h('label', null, name, input, choice),
    value,
    rename(text) { name.textContent = input.name = text },
    expect(type) {
      expected = type
      choice.value = isChosen ? choice.value : type
    }
  }
}

/** An integer beyond 64 bits is a float, as in SQLite's SQL. */
function numberOf(text) {
  const isLong = /^[+-]?\d+$/.test(text) && BigInt.asIntN(64, BigInt(text)) === BigInt(text)
  return isLong ? { type: 'integer', value: String(BigInt(text)) } : { type: 'float', value: Number(text) }
}

/** Whether it is a number that a text column would get in another spelling. SQLite writes up to 15 digits without an exponent. */
function isAmbiguous(text) {
  if (!NUMBER.test(text.trim())) {
    return false
  }
  const number = numberOf(text.trim())
  const isPlain = number.type === 'integer' || /^-?(?!0\.0000)(?=.{3,16}$)\d+\.\d+$/.test(text)
  return !isPlain || numeral(number) !== text
}

/**
 * Returns the type that is right for any value at a parameter's place, or '' if that is not known. A column turns a text
 * into a number if it is for numbers, so it can get the text. Arithmetic takes numbers.
 */
function typeAt(statement, at, isTypedColumn) {
  const { tokens } = statement
  const matches = (offset, pattern) => pattern.test(tokens[at + offset]?.text ?? '')
  const isOperator = offset => matches(offset, /^([-+*/%&|~]|\|\||<<|>>|->>?|::)$/)
  if (matches(-1, /^[-+*/%]$/) || matches(1, /^[-+*/%]$/)) {
    return 'number'
  }
  const clause = tokens.findLast((token, i) => i < at && token.depth === 0 && token.name)
  const isInserted = /^(INSERT|REPLACE)$/.test(verbOf(statement)) && is(clause, 'VALUES') && tokens[at].depth === 1
    && matches(-1, /^[(,]$/) && matches(1, /^[),]$/)
  const meetsColumn = matches(-1, /^(==?|<>|!=|[<>]=?)$/) && isTypedColumn(tokens[at - 2]?.name ?? '')
    && !isOperator(matches(-3, /^\.$/) ? -5 : -3) && !isOperator(1)
    && !tokens.some((token, i) => is(token, 'AS') && is(tokens[i + 1], tokens[at - 2].text.toUpperCase()))
  return isInserted || meetsColumn ? 'text' : ''
}
