// The `docker` that a program finds first on its PATH. It passes a call on only if its engine is a simulated one.

import { quoted } from '../../lab/base/shell-words.ts';

export interface GuardOptions {
  /** The path of the real client. */
  readonly docker: string;
  /** The simulated engines, as values of `DOCKER_HOST`. */
  readonly hosts: readonly string[];
  /** The file that gets the name of another engine. The call then waits to be killed, so the program does not go on. */
  readonly refusal: string;
}

/**
 * Unless `DOCKER_HOST` alone decides, the real client is asked which engine it would use, for which it sends
 * no request.
 */
export function guardScript({ docker, hosts, refusal }: GuardOptions): string {
  const patterns = hosts
    .flatMap((host) => [host, host.replace('127.0.0.1', 'localhost')])
    .flatMap((host) => [quoted(host), `${quoted(host)}/*`]);
  return `#!/bin/sh
is_simulated() {
  case $1 in ${patterns.join(' | ')}) return 0 ;; esac
  return 1
}

# Prints nothing for a command that needs no engine.
engine_of() {
  command= option= context=$DOCKER_CONTEXT
  # Keeps the options before the command.
  for word; do
    shift
    [ -z "$command" ] || continue
    case $option in -c | -Dc | --context) context=$word ;; esac
    if [ -n "$option" ]; then option=; else
      case $word in
        -[Hcl] | -D[Hcl] | --host | --context | --config | --log-level | --tlscacert | --tlscert | --tlskey) option=$word ;;
        --context=*) context=\${word#*=} ;;
        -- | -h | --help) continue ;;
        -*) ;;
        *) command=$word; continue ;;
      esac
    fi
    set -- "$@" "$word"
  done
  case $command in '' | context) return ;; esac
  if [ $# = 0 ] && [ -z "$context" ] && is_simulated "$DOCKER_HOST"; then echo "$DOCKER_HOST"; return; fi
  host=$(${quoted(docker)} "$@" context inspect --format '{{.Endpoints.docker.Host}}' </dev/null 2>/dev/null)
  [ -n "$host" ] || host=\${context:+the context $context}
  echo "\${host:-an engine that docker cannot resolve (DOCKER_HOST=$DOCKER_HOST\${1:+ $*})}"
}

# A subshell, which leaves the program's variables as they are.
if (
  set +eu
  engine=$(engine_of "$@")
  if [ -z "$engine" ] || is_simulated "$engine"; then exit 0; fi
  printf '%s\\n' "$engine" >>${quoted(refusal)}
  exit 1
); then exec ${quoted(docker)} "$@"; fi
command -p sleep 60
exit 1
`;
}
