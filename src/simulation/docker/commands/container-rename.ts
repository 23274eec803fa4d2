// docker rename, docker container rename

import { send } from '../client.ts';
import { type Command, exactly } from '../command-line/command.ts';
import { CommandFailure, failureText } from '../failure.ts';
import { objectPath } from '../object-path.ts';

export const containerRename: Command = {
  name: 'rename',
  usage: 'CONTAINER NEW_NAME',
  short: 'Rename a container',
  aliasesHelp: 'docker container rename, docker rename',
  arity: exactly(2),
  *run({ args, client }) {
    const [oldName, name] = args.map((arg) => arg.trim());
    if (!oldName || !name) throw new CommandFailure('Error: Neither old nor new names may be empty');
    try {
      yield* send(client, {
        method: 'POST',
        path: `${objectPath('container', oldName)}/rename`,
        query: { name },
      });
    } catch (error) {
      throw new CommandFailure(`${failureText(error)}\nError: failed to rename container named ${oldName}`);
    }
    return 0;
  },
};
