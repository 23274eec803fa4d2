# Uses the package as a user does: installed in an empty project, outside the checkout.
# shellcheck shell=bash disable=SC2154

# install_package PACKAGE...: installs into a new project, and enters it.
install_package() {
  cd "$(mktemp -d -p "$scratch")" || return
  echo '{ "private": true }' >package.json
  npm install --silent "$@"
}

installed() { node_modules/.bin/swarmlab "$@"; }

# exits_with CODE COMMAND...
exits_with() {
  local code=0
  "${@:2}" || code=$?
  test "$code" = "$1"
}

# Each dependency counts with its size in the locked version, so that a new release of it cannot fail the gate.
check_size() {
  local kilobytes folder folders=(node_modules/swarmlab)
  for folder in node_modules/*; do
    [[ $folder == node_modules/swarmlab ]] || folders+=("$checkout/$folder")
  done
  kilobytes=$(du --summarize --total --block-size=1000 "${folders[@]}" | tail -n 1 | cut -f 1)
  echo "installed: $kilobytes kB on disk, of at most 31000"
  # Only entry points lie at the top.
  (($(find node_modules/swarmlab/dist -maxdepth 1 -name '*.js' | wc -l) == 4))
  ((kilobytes <= 31000))
}

run_tour() {
  local built packed
  built=$(swarmlab run "$checkout/sim-scenarios/tour.ts" --quiet --json | digest)
  packed=$(npx swarmlab run node_modules/swarmlab/sim-scenarios/tour.ts --quiet --json | digest)
  test "$packed" = "$built"
}

run_own_scenario() {
  local tsc=("$checkout/node_modules/.bin/tsc" mine.ts --noEmit --strict --target es2023 --types '')
  cat >mine.ts <<'SCENARIO'
import { type Lab, runScenario, type Scenario } from 'swarmlab';
import { restart, SWARM_CONFIG } from 'swarmlab/raft';

const deploy = (lab: Lab): void => {
  lab.service.create('web', { image: 'nginx', replicas: 3 });
  lab.untilConverged('web');
};

export const exported = [runScenario, restart, SWARM_CONFIG];

export default {
  title: 'A scenario of one’s own',
  cluster: { managers: 3, workers: 1 },
  script(lab) {
    deploy(lab);
    lab.expectEqual('the number of web tasks', lab.running('web').length, 3);
  },
} satisfies Scenario;
SCENARIO
  "${tsc[@]}" --module nodenext
  "${tsc[@]}" --module esnext --moduleResolution bundler
  installed run mine.ts --seed 7 --quiet
  node --input-type=module -e "
    import { runScenario } from 'swarmlab';
    import { restart, SWARM_CONFIG } from 'swarmlab/raft';
    if (typeof runScenario !== 'function' || typeof restart !== 'function' || SWARM_CONFIG.electionTimeout !== 10) process.exit(1);
  "
}

use_package() {
  local nodes
  installed --version
  run_tour
  run_own_scenario
  run_bare_test
  installed run node_modules/swarmlab/sim-scenarios/by-hand.sh --quiet
  installed learn --check 1 --seeds 1..1
  nodes=$(printf 'docker node ls -q | wc -l\nexit 3\n' | exits_with 3 installed shell --managers 1 --workers 1)
  test "$nodes" = 2
  # BullMQ is optional. Without it, the worker connects to nothing.
  exits_with 1 node -e "require.resolve('bullmq')" 2>/dev/null
  exits_with 1 installed worker --queue redis://localhost 2>&1 | grep 'npm install bullmq ioredis'
  node --import "$checkout/test/support/strip-types.js" "$checkout/test/apps/web/page/installed.ts" node_modules/.bin/swarmlab
}

# example_of PAGE MARK: prints the code block that has this mark.
example_of() { awk -v start="\`\`\`ts $2" '/^```/ { inside = index($0, start) == 1; next } inside' "$checkout/$1"; }

# use_documented_install MANAGER: installs beside a checkout, as the install page says. It runs the README's test, and
# compiles the examples of the testing guide.
use_documented_install() {
  local install
  install=$(grep -m 1 "^$1 .*tgz" "$checkout/docs/getting-started/install.md")
  [[ $1 != npm ]] || grep -qxF "$install" "$checkout/README.md"
  cd "$(mktemp -d -p "$scratch")" || return
  mkdir swarmlab project
  cp "$scratch"/swarmlab-*.tgz swarmlab
  cd project || return
  echo '{ "private": true }' >package.json
  $install typescript @types/node
  jq --raw-output '"\(.name) \(.version)"' node_modules/{fast-check,vitest,typescript}/package.json
  example_of README.md source=test/apps/testing/example >web.test.ts
  npx vitest run
  cp -r "$checkout/test/apps/testing/examples" .
  node_modules/.bin/tsc web.test.ts examples/*.ts --noEmit --strict --target esnext --module preserve --types node --skipLibCheck
  example_of docs/reference/testing.md file=delay.mts >delay.mts
  exits_with 1 node --import "$(node -p "require.resolve('tsx', { paths: [fs.realpathSync('node_modules/swarmlab')] })")" delay.mts >report 2>&1
  grep -F 'Counterexample: [3, generated faults]' report
  uses_own_fast_check
  run_own_scenario
}

# The global settings of an imported fast-check apply, also in a module that `require` loads. The CommonJS build of
# fast-check has its own settings, but its generators combine with swarmlab's.
uses_own_fast_check() {
  local test="fc.configureGlobal({ numRuns: 2 });
    const property = holds('eventually all converged');
    property.assert(plans({ managers: [3], workers: [0] })).then(() => process.exit(property.runs === 2 ? 0 : 1));"
  node --input-type=module -e "import * as fc from 'fast-check'; import { holds, plans } from 'swarmlab/testing'; $test"
  echo "import { holds, plans } from 'swarmlab/testing'; import * as fc from 'fast-check'; $test" >imports.mjs
  node -e "require('./imports.mjs')"
  node -e "const fc = require('fast-check'); const { holds, plans } = require('swarmlab/testing');
    const property = holds('eventually all converged');
    const chained = fc.nat(1).chain((workers) => plans({ managers: [3], workers: [workers] }));
    property.assert(chained, { numRuns: 2 }).then(() => process.exit(property.runs === 2 ? 0 : 1));"
}

# npm has installed fast-check as a peer. The declarations need no other types.
run_bare_test() {
  cat >bare.mts <<'TEST'
import { assertScenario, holds, type Lab, plans, type HostProgram, tolerance } from 'swarmlab/testing';

export const program: HostProgram = { command: ['true'] };
const script = (lab: Lab): void => void lab.service.create('web', { image: 'nginx' });
const scenario = { title: 'One service', cluster: { managers: 1, workers: 1 }, script };
await assertScenario(scenario);
await tolerance(scenario, { upTo: 1, seeds: [1], spare: ['manager1'] });
await holds().assert(plans({ managers: [1], workers: [2], setup: script }), { numRuns: 1, seed: 1 });
TEST
  "$checkout/node_modules/.bin/tsc" bare.mts --noEmit --strict --target es2023 --module nodenext --types ''
  node --import tsx bare.mts
}

# The versions of the lock file, without a second install.
link_test_packages() {
  rm -r node_modules/fast-check
  ln -s "$checkout"/node_modules/{vitest,fast-check,dockerode,@types} node_modules
  ln -s ../vitest/vitest.mjs node_modules/.bin/vitest
}

configure_vitest() {
  echo "import * as fc from 'fast-check'; fc.configureGlobal({ seed: ${FIRST_SEED:-1} });" >seed.mjs
  cp "$checkout/test/support/without-time-limits.ts" .
  # The flags are those of test/support/node-flags.ts.
  echo "import { withoutTimeLimits } from './without-time-limits.ts';
    export default { plugins: [withoutTimeLimits], test: { setupFiles: ['./seed.mjs'], isolate: false, maxWorkers: 1, testTimeout: 600000,
    execArgv: ['--max-semi-space-size=64', '--single-threaded-gc', '--import=$checkout/test/support/compiler-flags.js'] } };" >vitest.config.mjs
}

# Needs vitest and fast-check in the project.
run_property_test() {
  local replay
  cp "$checkout/test/apps/testing/example.slow.test.ts" .
  configure_vitest
  node_modules/.bin/vitest run --silent --reporter=tap-flat
  # With a property that is false, the test fails and prints an option with which it fails in the same way.
  sed -i 's/>= 1 within 10s/>= 3/' example.slow.test.ts
  NO_COLOR=1 exits_with 1 node_modules/.bin/vitest run -t 'swarmlab chooses' >report 2>&1
  replay=$(grep -o -m 1 'replay: {.*},' report)
  sed -i "s/plans({/& $replay/" example.slow.test.ts
  NO_COLOR=1 exits_with 1 node_modules/.bin/vitest run -t 'swarmlab chooses' >replayed 2>&1
  grep -m 1 -F "$(grep -o -m 1 'web.running >= 3: violated at.*' report)" replayed
}

# The examples of the testing guide and its reference compile and pass. `.ci/full` runs `sizes`, a larger case of the README's test.
# Needs the packages of link_test_packages.
run_typed_examples() {
  cp -r "$checkout/test/apps/testing/examples" .
  configure_vitest
  "$checkout/node_modules/.bin/tsc" examples/*.ts --noEmit --strict --target es2023 --module preserve --types node --skipLibCheck
  node_modules/.bin/vitest run --reporter=tap-flat examples/ --exclude '**/sizes.*'
}

# Each of them fails once its setup has a flaw. Needs what run_typed_examples has left in the project.
run_flawed_examples() {
  local failure
  sed -i "s/'rollback'/'pause'/" examples/release.*
  sed -i "s/, spread: \['node.labels.zone'\]//" examples/zones.*
  sed -i "s/failureAction: 'continue'/&, delay: '2m'/" examples/deployment.*
  sed -i 's/replicas: 5/&, maxReplicasPerNode: 1/' examples/model.*
  NO_COLOR=1 exits_with 1 node_modules/.bin/vitest run examples/ >report 2>&1
  for failure in 'Tests  4 failed' '^+ *"web:bad",' 'both zones run: violated' 'timed out after 5m' '^Counterexample: \[lab\.'; do
    grep -m 1 "$failure" report
  done
}

# Needs vitest, fast-check, dockerode and the types of dockerode and Node.js in the project.
run_server_example() {
  local tsc=("$checkout/node_modules/.bin/tsc" --noEmit --strict --target es2023 --module nodenext)
  cp "$checkout/test/apps/server/example.slow.test.ts" server.test.mts
  cp "$checkout/test/apps/server/example-faults.slow.test.ts" server-faults.test.mts
  "${tsc[@]}" --types node --skipLibCheck server*.test.mts
  # The declarations need no other types.
  echo "import { startSwarm } from 'swarmlab/server'; await using swarm = await startSwarm(); swarm.host();" >bare.mts
  "${tsc[@]}" --types '' bare.mts
  configure_vitest
  node_modules/.bin/vitest run --silent --reporter=tap-flat server*.test.mts
  rm server*.test.mts
}

# Needs bullmq and ioredis in the project.
run_queue() {
  local port redis
  port=$(node -e "const s = net.createServer().listen(0, '127.0.0.1', () => { console.log(String(s.address().port)); s.close(); })")
  mkfifo log
  redis-server --bind 127.0.0.1 --port "$port" --save '' >log &
  redis=$!
  # shellcheck disable=SC2064
  trap "kill $redis" EXIT
  exec 3<log
  grep -m 1 'Ready to accept' <&3
  node_modules/.bin/swarmlab worker --queue "redis://127.0.0.1:$port" &
  # shellcheck disable=SC2064
  trap "kill $! $redis" EXIT
  timeout 300 node_modules/.bin/swarmlab self-test --seeds 1..2 --queue "redis://127.0.0.1:$port"
}
