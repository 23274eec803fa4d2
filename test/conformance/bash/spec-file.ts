// Reads a file of the Oils project's shell tests, and keeps what each test records for bash.

export interface SpecTest {
  readonly title: string;
  readonly code: string;
  readonly status: number;
  /** Undefined if any output is right. */
  readonly stdout: string | undefined;
}

/** Python, the suite's own files, flags of the shell, `/proc` and locales. */
const needsRealMachine =
  /python|REPO_ROOT|spec\/|_tmp|stdout_stderr|read_from_fd|show_fd|\$SH +-(?!c)|\/proc\/|LC_ALL|LANG=|\P{ASCII}/u;

/** `## status: 1` for all shells, or `## OK bash/dash status: 2` for some. */
const recordLine = /^## (?:(?:OK|BUG|N-I)\S* +(\S+) +)?([\w-]+):\s?(.*)/;

export function parseSpecFile(text: string): readonly SpecTest[] {
  return text
    .split(/^#### /m)
    .slice(1)
    .map(parseTest)
    .filter(({ code }) => !needsRealMachine.test(code));
}

function parseTest(block: string): SpecTest {
  const [title = '', ...lines] = block.split('\n');
  const code: string[] = [];
  const records = new Map<string, string[]>();
  let target = code;
  for (const line of lines) {
    const [, shells = 'all', key, value = ''] = recordLine.exec(line) ?? [];
    if (key === undefined) {
      if (line.startsWith('## END')) target = code;
      else if (!line.trimStart().startsWith('#')) target.push(`${line}\n`);
      continue;
    }
    const record: string[] = [];
    const name = key.toLowerCase().replace('-json', '');
    for (const shell of shells.split('/')) records.set(`${shell} ${name}`, record);
    target = code;
    if (key === 'STDOUT' || key === 'STDERR') target = record;
    else if (key === 'code') code.push(`${value}\n`);
    else record.push(key === 'stdout-json' ? JSON.parse(value) : `${value}\n`);
  }
  const forBash = (name: string): string | undefined =>
    (records.get(`bash ${name}`) ?? records.get(`all ${name}`))?.join('');
  return {
    title,
    code: code.join('').replace(/^\n+/, ''),
    status: Number(forBash('status') ?? 0),
    stdout: forBash('stdout'),
  };
}
