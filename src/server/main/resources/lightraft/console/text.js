// What a text of SQL tells without a database: where its statements end, what they are, which parameters they have.

export const POSTGRESQL = 'postgresql-15'

/** SQLite's limit. */
const MAX_PARAMETERS = 32_766

const anyOf = (...patterns) => new RegExp(patterns.map(pattern => pattern.source).join('|'), 'y')

const SHARED = [
  /--[^\n]*|\/\*[\s\S]*?(?:\*\/|$)|\s+/,
  /'(?:[^']|'')*(?:'|$)|"(?:[^"]|"")*(?:"|$)/,
  /\?\d*|[:$][\w\u0080-\uffff$]+/,
  /[A-Za-z_\u0080-\uffff][\w\u0080-\uffff$]*|\d[\w.]*/,
  /<>|<=|>=|==|!=|\|\||<<|>>|->>?|[\s\S]/
]
const OF_SQLITE = anyOf(/`(?:[^`]|``)*(?:`|$)|\[[^\]]*(?:\]|$)|@[\w\u0080-\uffff$]+/, ...SHARED)
const OF_POSTGRESQL = anyOf(
  /(\$(?:[A-Za-z_\u0080-\uffff][\w\u0080-\uffff]*)?\$)[\s\S]*?(?:\1|$)/,
  /[Ee]'(?:[^'\\]|''|\\[\s\S])*(?:'|$)/,
  /::|\?[?&]|\?\|(?!\|)|\?\s*'(?:[^']|'')*'/, // a cast, and the operators of jsonb
  ...SHARED)

/** Returns where a comment of PostgreSQL ends, which may have others inside. */
function endOfNested(text, start) {
  const marks = /\/\*|\*\//g
  marks.lastIndex = start
  let depth = 0
  for (let mark = marks.exec(text); mark; mark = marks.exec(text)) {
    depth += mark[0] === '/*' ? 1 : -1
    if (depth === 0) {
      return marks.lastIndex
    }
  }
  return text.length
}

function nameIn(token) {
  if (/^["'`[]./s.test(token)) {
    return token.slice(1, -1).replaceAll(token[0].repeat(2), token[0])
  }
  return /^[A-Za-z_\u0080-\uffff][^']*$/.test(token) ? token : undefined
}

const DEPTHS = new Map([['(', 1], [')', -1]])

/** Without space and comments. Each has its `depth` in parentheses, and what may be a `name` has one. */
function tokens(text, dialect) {
  const pattern = dialect === POSTGRESQL ? OF_POSTGRESQL : OF_SQLITE
  const found = []
  let depth = 0
  for (let start = 0, end; start < text.length; start = end) {
    pattern.lastIndex = start
    const [token] = pattern.exec(text)
    end = dialect === POSTGRESQL && token.startsWith('/*') ? endOfNested(text, start) : start + token.length
    if (!/^(\s|--|\/\*)/.test(token)) {
      depth = token === ';' ? 0 : depth + (DEPTHS.get(token) ?? 0)
      const isParameter = /^(\?\d*|[:@$][\w\u0080-\uffff]+)$/.test(token)
      found.push({ text: token, start, end, depth, name: nameIn(token), isParameter })
    }
  }
  return found
}

export const is = (token, word) => token?.text.toUpperCase() === word

export const quoted = name => `"${name.replaceAll('"', '""')}"`

/**
 * Returns each with its `text` without the semicolon, its `tokens`, and its `start` and `end`. Semicolons within a
 * trigger belong to it.
 *
 * @param from where to begin; all positions count from the start of the text
 */
export function statements(text, dialect, from = 0) {
  const all = split(text, dialect, from)
  const begin = dialect === POSTGRESQL ? all.findIndex((one, i) => beginsDump(all[i - 1], one)) : -1
  if (begin < 0) {
    return all
  }
  const rest = split(text, 'sqlite', all[begin].end)
  const end = rest.findIndex(one => /^(COMMIT|END)$/.test(verbOf(one)))
  return all.slice(0, begin + 1).concat(end < 0 ? rest : rest.slice(0, end + 1).concat(statements(text, dialect, rest[end].end)))
}

/** The node runs such a transaction in SQLite's SQL, which has other quotes and comments. */
const beginsDump = (before, statement) => /^BEGIN\s+(TRANSACTION|IMMEDIATE)$/i.test(statement.text)
  && /^PRAGMA\s+foreign_keys\s*=\s*(OFF|0|FALSE|NO)$/i.test(before?.text)

function split(text, dialect, from) {
  const found = []
  let inside = []
  const close = () => {
    if (inside.length) {
      const [start, end] = [inside[0].start, inside.at(-1).end]
      found.push({ text: text.slice(start, end), tokens: inside, start, end })
      inside = []
    }
  }
  for (const token of tokens(' '.repeat(from) + text.slice(from), dialect)) {
    if (token.text === ';' && !isInTriggerBody(inside)) {
      close()
    } else {
      inside.push(token)
    }
  }
  close()
  return found
}

/** PostgreSQL's own triggers have no body. */
function isInTriggerBody(before) {
  const isTrigger = is(before[0], 'CREATE') && is(before[/^TEMP/i.test(before[1]?.text) ? 2 : 1], 'TRIGGER')
  return isTrigger && before.some(token => is(token, 'BEGIN')) && !(is(before.at(-1), 'END') && is(before.at(-2), ';'))
}

/** Of all statements of a text, the one in which a position is, else the one before it; on a line of its own, the next. */
export function statementAt(all, text, position) {
  return all.find(one => one.start <= position && position <= one.end)
    ?? all.filter(one => one.end < position && !text.slice(one.end, position).includes('\n')).at(-1)
    ?? all.find(one => one.start > position) ?? all.at(-1)
}

/**
 * Returns them in the order in which SQLite counts them, each with its `name`, or `?` and its number, and the indexes of
 * the tokens that are its `uses`. A number that is left out has none.
 */
export function parameters({ tokens }) {
  const all = []
  const add = name => all.push({ name, uses: [] })
  tokens.forEach(({ text, isParameter }, i) => {
    if (isParameter && text.startsWith('?')) {
      const number = Math.min(Number(text.slice(1)), MAX_PARAMETERS) || all.length + 1
      while (all.length < number) {
        add(`?${all.length + 1}`)
      }
      all[number - 1].uses.push(i)
    } else if (isParameter) {
      (all.find(one => one.name === text) ?? all[add(text) - 1]).uses.push(i)
    }
  })
  return all
}

/** Where the verb of a statement is: behind all of its WITH. */
function verbAt(tokens) {
  return is(tokens[0], 'WITH') ? tokens.findIndex(({ text, depth }) => depth === 0 && /^(SELECT|VALUES|INSERT|REPLACE|UPDATE|DELETE)$/i.test(text)) : 0
}

export const verbOf = ({ tokens }) => tokens[verbAt(tokens)]?.text.toUpperCase()

/** Whether it can be run again, or not at all, and nothing is changed by that. */
export const isRead = statement => /^(SELECT|VALUES|SHOW|EXPLAIN|PRAGMA|BEGIN|START|SAVEPOINT|ROLLBACK)$/.test(verbOf(statement))

/** Whether what a transaction has done may stay after it. */
export const isEnd = statement => /^(COMMIT|END|RELEASE)$/.test(verbOf(statement))

/** Whether it may change what later statements of its session do. */
export const isSetting = statement => /^(PRAGMA|SET)$/.test(verbOf(statement)) || statement.tokens.some(token => is(token, 'SET_CONFIG'))

/** The `verb` and `table` of an UPDATE, DELETE or TRUNCATE of all rows; null for anything else. */
export function ofAllRows(statement) {
  const verb = verbOf(statement)
  const rest = statement.tokens.slice(verbAt(statement.tokens) + 1)
  if (!/^(DELETE|UPDATE|TRUNCATE)$/.test(verb) || rest.some(token => token.depth === 0 && (is(token, 'WHERE') || is(token, 'LIMIT')))) {
    return null
  }
  const name = rest.findIndex(token => token.name && !/^(FROM|TABLE|ONLY|OR|ROLLBACK|ABORT|REPLACE|FAIL|IGNORE)$/i.test(token.text))
  return { verb, table: rest[is(rest[name + 1], '.') ? name + 2 : name]?.name ?? 'the table' }
}
