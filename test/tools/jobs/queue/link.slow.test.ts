// Errors for an invalid or unreachable queue address. No message shows a password.

import { expect, test } from 'vitest';
import { openLink } from '../../../../src/tools/jobs/queue/link.ts';
import { freePort } from './programs.ts';

const refusalOf = async (address: string) => {
  const link = await openLink(address, () => {});
  link.redis.disconnect();
};

test.each(['localhost:6379', 'http://:secret@localhost:6379', 'redis://', 'secret'])(
  '%s',
  async (address) => {
    await expect(refusalOf(address)).rejects.toThrow(
      /^--queue must be the address of a Redis, such as redis:\/\/localhost:6379$/,
    );
  },
);

test('no Redis, with a password', async () => {
  const port = await freePort();
  await expect(refusalOf(`redis://me:secret@127.0.0.1:${port}/2`)).rejects.toThrow(
    new RegExp(
      `^redis://127\\.0\\.0\\.1:${port}/2 does not answer \\(ECONNREFUSED\\): start Redis there, or give another address$`,
    ),
  );
});
