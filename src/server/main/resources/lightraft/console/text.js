// What a text of SQL tells without SQLite: where its statements end, what they are, which parameters they have.

const TOKEN = /--[^\n]*|\/\*[\s\S]*?(?:\*\/|$)|\s+|'(?:[^']|'')*(?:'|$)|"(?:[^"]|"")*(?:"|$)|`(?:[^`]|``)*(?:`|$)|\[[^\]]*(?:\]|$)|\?\d*|[:@$][\w\u0080-\uffff$]+|[A-Za-z_\u0080-\uffff][\w\u0080-\uffff$]*|\d[\w.]*|<>|<=|>=|==|!=|\|\||<<|>>|->>?|[\s\S]/g

/** Without space and comments. What may be a name has one. */
export function tokens(text) {
  return [...text.matchAll(TOKEN)]
    .filter(([token]) => !/^(\s|--|\/\*)/.test(token))
    .map(({ 0: token, index }) => ({
      text: token,
      start: index,
      end: index + token.length,
      name: /^["'`[]/.test(token) ? token.slice(1, -1) : /^[A-Za-z_\u0080-\uffff]/.test(token) ? token : undefined
    }))
}

const is = (token, word) => token?.text.toUpperCase() === word

/** Each without its semicolon. Those within a trigger belong to it. */
export function statements(text) {
  const found = []
  let inside = []
  const end = () => {
    if (inside.length) {
      const [start, stop] = [inside[0].start, inside.at(-1).end]
      found.push({ text: text.slice(start, stop), start, end: stop })
      inside = []
    }
  }
  for (const token of tokens(text)) {
    const trigger = is(inside[0], 'CREATE') && (is(inside[1], 'TRIGGER') || /^TEMP/i.test(inside[1]?.text) && is(inside[2], 'TRIGGER'))
    if (token.text === ';' && (!trigger || is(inside.at(-1), 'END') && inside.at(-2)?.text === ';')) {
      end()
    } else if (token.text !== ';' || trigger) {
      inside.push(token)
    }
  }
  end()
  return found
}

/** The one in which a position is, else the one before it; on a line of its own, the next. */
export function statementAt(text, position) {
  const all = statements(text)
  return all.find(one => one.start <= position && position <= one.end)
    ?? all.filter(one => one.end < position && !text.slice(one.end, position).includes('\n')).at(-1)
    ?? all.find(one => one.start > position) ?? all.at(-1)
}

/** Each by its name, or its number when it has none, in the order in which SQLite counts them. */
export function parameters(text) {
  const names = []
  for (const { text: token } of tokens(text)) {
    if (/^\?/.test(token)) {
      const number = Number(token.slice(1)) || names.length + 1
      while (names.length < number) {
        names.push(`?${names.length + 1}`)
      }
    } else if (/^[:@$]./.test(token) && !names.includes(token)) {
      names.push(token)
    }
  }
  return names
}

/** Where the verb of a statement is: behind all of its WITH. */
function verbAt(all) {
  let depth = 0
  return is(all[0], 'WITH') ? all.findIndex(token => {
    depth += token.text === '(' ? 1 : token.text === ')' ? -1 : 0
    return depth === 0 && /^(SELECT|VALUES|INSERT|REPLACE|UPDATE|DELETE)$/i.test(token.text)
  }) : 0
}

function verbOf(text) {
  const all = tokens(text)
  return all[verbAt(all)]?.text.toUpperCase()
}

/** Whether it can be run again, or not at all, and nothing is changed by that. */
export const isRead = text => /^(SELECT|VALUES|EXPLAIN|PRAGMA|BEGIN|SAVEPOINT|ROLLBACK)$/.test(verbOf(text))

/** Whether what a transaction has done may stay after it. */
export const isEnd = text => /^(COMMIT|END|RELEASE)$/.test(verbOf(text))

/** An UPDATE or DELETE of all rows; null for anything else. */
export function without(text) {
  const all = tokens(text)
  const at = verbAt(all)
  const verb = all[at]?.text.toUpperCase()
  if (verb !== 'DELETE' && verb !== 'UPDATE') {
    return null
  }
  let depth = 0
  const bounded = all.slice(at).some(token => {
    depth += token.text === '(' ? 1 : token.text === ')' ? -1 : 0
    return depth === 0 && (is(token, 'WHERE') || is(token, 'LIMIT'))
  })
  const name = all.findIndex((token, i) => i > at && token.name && !/^(FROM|OR|ROLLBACK|ABORT|REPLACE|FAIL|IGNORE)$/i.test(token.text))
  const table = all[all[name + 1]?.text === '.' ? name + 2 : name]
  return bounded ? null : { verb, table: table?.name ?? 'the table' }
}
