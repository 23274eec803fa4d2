// The programs that an exported script may run on the user's computer, besides docker, ssh and curl. A program
// without a rule is refused. A rule names the safe options in the notation of `optionTable`, and refuses any other.

import { type CommandAudit, safeOptions, Unsafe, words } from './context.ts';
import { fileTools } from './file-tools.ts';
import { textTools } from './text-tools.ts';

/** No argument makes them write a file, start a program or use the network. */
export const harmlessTools =
  words(`base64 basename bc cat clear cmp column comm cut df diff dirname du egrep envsubst expand expr
  fgrep fold free grep head id join jq ls md5sum nl nproc od paste printenv ps readlink realpath rev seq sha1sum sha256sum sha512sum
  sleep stat strings tac tail tput tr uname unexpand uptime wc which whoami yes zcat`);

/**
 * A rule for a tool that only prints, unless an operand tells it to set something, as in `hostname NAME`.
 * @param safeOperand default: none is safe
 */
function querying(safe: string, safeOperand = /^$/): CommandAudit {
  return (args) => {
    if (!safeOptions(args, safe).operands.every((operand) => safeOperand.test(operand)))
      throw new Unsafe('it has an argument that is not known to be safe: simplify it, or run it over `ssh`');
  };
}

/** Only `openssl rand [-hex|-base64] LENGTH`. Its long options have one dash, so no table can list them. */
const openssl: CommandAudit = (args, context) => {
  const others = args.filter((arg) => arg !== '-hex' && arg !== '-base64');
  querying('', /^(?:rand|\d+)$/)(others, context);
};

export const tools: Readonly<Record<string, CommandAudit>> = {
  ...textTools,
  ...fileTools,
  date: querying('u,utc d,date= r,reference= R,rfc-email I,iso-8601=? rfc-3339=', /^\+/),
  flock: querying('n,nonblock s,shared x,e,exclusive u,unlock w,wait,timeout=', /^\d+$/),
  hostname: querying('f,fqdn s,short i,ip-address I,all-ip-addresses'),
  openssl,
};
