// Runs a command in this process, and collects what it prints.

import { vi } from 'vitest';

export async function captured(command: () => Promise<number>) {
  const printed = { out: '', err: '' };
  const spy = (stream: NodeJS.WriteStream, key: keyof typeof printed) =>
    vi.spyOn(stream, 'write').mockImplementation((text) => {
      printed[key] += Buffer.from(text).toString();
      return true;
    });
  const spies = [spy(process.stdout, 'out'), spy(process.stderr, 'err')];
  try {
    const code = await command();
    return { code, ...printed };
  } finally {
    for (const each of spies) each.mockRestore();
  }
}
