// Flag value types that are specific to the service commands.

import { parseNanoseconds } from '../../model/duration.ts';
import { parseBytes } from '../../model/encoding/size.ts';
import { changedIn, defaultRelease, hasChange } from '../../model/engine-versions.ts';
import { ParseFailure } from '../../model/failure.ts';
import { needsRelease } from '../client-version.ts';
import type { FlagType } from '../command-line/flag.ts';
import { parseExtraHost, parseNameServer, parseSearchDomain } from './addresses.ts';
import { parseAttachment } from './attachments.ts';
import { checkVariable } from './environment.ts';
import { checkGenericResource } from './generic-resources.ts';
import { parseMount } from './mounts.ts';
import { parseCpus, parseRatio } from './numbers.ts';
import { parsePublish } from './publish.ts';
import { parseFileRequest } from './references.ts';
import { splitWords } from './shell-words.ts';
import { parseUlimit } from './ulimits.ts';

export const bytes: FlagType = { name: 'bytes', check: parseBytes };
export const decimal: FlagType = { name: 'decimal', check: parseCpus };
export const ratio: FlagType = { name: 'float', check: parseRatio };
export const command: FlagType = { name: 'command', check: splitWords };
export const port: FlagType = { name: 'port', check: parsePublish };
export const network: FlagType = { name: 'network', check: parseAttachment };
export const ulimit: FlagType = { name: 'ulimit', check: parseUlimit };
export const mount: FlagType = {
  name: 'mount',
  check: (text, { cwd, release = defaultRelease }) => {
    if (
      parseMount(text, cwd).BindOptions?.CreateMountpoint &&
      !hasChange(release.version, 'bindCreateSource')
    )
      throw new ParseFailure(needsRelease('bind-create-src', changedIn.bindCreateSource));
  },
};
export const secret: FlagType = { name: 'secret', check: (text) => parseFileRequest('secret', text) };
export const config: FlagType = { name: 'config', check: (text) => parseFileRequest('config', text) };
export const variables: FlagType = { name: 'list', check: checkVariable };
export const genericResources: FlagType = { name: 'list', check: checkGenericResource };
export const nameServers: FlagType = { name: 'list', check: parseNameServer };
export const searchDomains: FlagType = { name: 'list', check: parseSearchDomain };
export const extraHosts: FlagType = { name: 'list', check: parseExtraHost };

/** A duration that is not negative. */
export const period: FlagType = {
  name: 'duration',
  check: (text) => {
    if (parseNanoseconds(text) < 0) throw new ParseFailure('duration cannot be negative');
  },
};

/** `spread=node.labels.zone`. */
export const preference: FlagType = {
  name: 'pref',
  check: (text) => {
    const [strategy = '', ...rest] = text.split('=');
    if (rest.length === 0) {
      throw new ParseFailure('placement preference must be of the format "<strategy>=<arg>"');
    }
    if (strategy !== 'spread') {
      throw new ParseFailure(`unsupported placement preference ${strategy} (only spread is supported)`);
    }
  },
};

/** The source of a managed service account's credentials; empty for none. */
export const credentialSpec: FlagType = {
  name: 'credential-spec',
  check: (text) => {
    if (text !== '' && !/^(?:config|file|registry):\/\//.test(text)) {
      throw new ParseFailure(
        'invalid credential spec: value must be prefixed with "config://", "file://", or "registry://"',
      );
    }
  },
};
