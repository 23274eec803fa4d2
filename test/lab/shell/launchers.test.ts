// Programs that run another command: their own options are parsed strictly, and the command's are left alone.

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

test('an unsupported option is rejected by name, and the command does not run', async () => {
  const { all } = await runWith(`
    sudo -l echo ran; echo $?
    sudo --chdir=/tmp echo ran; echo $?
    timeout -x 5 echo ran; echo $?
    timeout --bogus 5 echo ran; echo $?
    timeout -s STOP 5 echo ran; echo $?
    nice -x echo ran; echo $?
    nohup -x echo ran; echo $?
  `);
  expect(all.trimEnd().split('\n')).toEqual(
    [
      ["sudo: option '-l'", '1'],
      ["sudo: option '--chdir'", '1'],
      ["timeout: option '-x'", '125'],
      ["timeout: option '--bogus'", '125'],
      ["timeout: signal 'STOP'", '125'],
      ["nice: option '-x'", '125'],
      ["nohup: option '-x'", '125'],
    ].flatMap(([what, status]) => [`${what} is not supported in swarmlab`, status]),
  );
});

test('long and short options are accepted, and the arguments of the command are unchanged', async () => {
  const { all } = await runWith(`
    sudo --user root -nE --preserve-env=PATH A=1 printenv A
    sudo echo a --login
    timeout --signal INT --kill-after 1 5 echo b --verbose --signal=x
    timeout --preserve-status 1 sleep 5; echo $?
    nice -10 nice --5 nice -n -5 nice --adjustment=3 echo c -10
    stdbuf -oL --error 0 echo d
  `);
  expect(all).toBe('1\na --login\nb --verbose --signal=x\n143\nc -10\nd\n');
});
