// Runs every program of the shell in the worker of the built page, and in Node.js.

import { expect } from 'vitest';
import { firstCommand } from '../../../../src/apps/web/first-plan.ts';
import type { ToPage, ToWorker } from '../../../../src/apps/web/protocol.ts';
import { Playground } from '../../../../src/apps/web/worker/playground.ts';
import type { Open } from './in-browser.ts';

declare global {
  interface Window {
    worldWorker: Worker;
  }
}

const setup = `printf 'b é 2\\na x 10\\n' > f; printf '\\377\\0text' > bin; mkdir -p d/e; echo '{"a":"é"}' > d/j`;

/** A successful use of each program, by its first word. Those that stop a machine run on a worker. */
const uses = `[ -f f ]
awk 'BEGIN { srand(); print rand(), strftime("%F %T"), 2 / 3 } { print toupper($2) }' f
gawk 'END { print NR }' f
base64 bin | base64 -d | od -c
basename d/j
bash -c 'echo $0'
sh -c 'echo $0'
dash -c 'echo $0'
cat -A f bin
chmod +x f
cmp f f
column -t f
comm f f
cp -rv d copy
curl -s localhost:2375/_ping
wget -qO- localhost:2375/_ping
cut -d ' ' -f 2 f
date '+%c %N'
dd if=f bs=1 count=3 status=none
diff -u f d/j || true
dirname d/j
docker node ls
docker-compose version
docker-machine ls
du -a d
echo é
egrep 'a|é' f
fgrep é f
grep -oP '\\d+$' f
rg 10 f
env A=é printenv A
envsubst <<< '$HOME'
expand f
unexpand f
expr 6 \\* 7
false || true
file f bin
find d -type f
fold -w 5 f
getent hosts worker1
head -c 4 f
help
hostname -I
id
ip addr
join <(sort f) <(sort f)
jq -r '(.a | @base64 | @base64d), now, (now | todate)' d/j
kill -0 $$
less f
more f
pager f
su -c 'echo é'
pause
resume
lab status
ln -s f link
ls -l . d
md5sum bin
sha1sum bin
sha256sum bin
mkdir -v made
mktemp
mv -v copy moved
nc -z worker1 22
nice echo é
nohup echo é
setsid echo é
stdbuf -oL echo é
sshpass -p secret echo é
sudo echo é
nl f
nproc
od -c bin
openssl rand -base64 8
paste f f
ping -c 1 worker1
printenv HOME
printf '%s\\n' é
pwd
readlink link
realpath link
rev f
rm -rv moved
rmdir -v made
scp f worker1:/tmp/f
rsync f worker1:/tmp/g
sed -i.bak 's/é/ü/' d/j
seq -w 9 10
sleep 1
sort -R f
split -l 1 f
ssh worker1 hostname
stat f
strings bin
swarmlab check 2>&1 | grep usage
tac f
tar czf - d | tar tvz
gzip -k f
zcat f.gz
gunzip -f f.gz
tail -n 1 f
tee copy < f
test -f f
timeout 1 sleep 0.5
touch f
tr a-z A-Z < f
tree d
true
uname -a
uniq -c f
watch -g date
wc f
which grep
whoami
ufw status
ifconfig
route -n
hostnamectl
xargs -n 2 < f
yes | head -2
yq -o toml . d/j | yq -p toml -o ini | yq -p ini -o xml | yq -p xml -o csv | yq -p csv -e '.[0].a' > y && yq -i '{a: .}' y && cat y
service docker status
pidof dockerd
pgrep -a dockerd
pkill -HUP dockerd
killall -HUP dockerd
systemctl is-active docker`.split('\n');

const stopping = ['shutdown', 'poweroff', 'reboot', 'halt'];
const doingNothing =
  `chgrp chown clear firewall-cmd logger modprobe ssh-add ssh-copy-id ssh-keyscan stty sync sysctl tput`.split(
    ' ',
  );
const notSimulated =
  `apk apt apt-get dnf yum editor emacs nano nvim pico sudoedit vi vim brctl dhclient ethtool ifdown ifup ip6tables ipset iptables iptables-legacy iptables-nft iptables-restore iptables-save netfilter-persistent netplan networkctl nft nmcli tc`.split(
    ' ',
  );

function beginning(lines: readonly string[]): ToWorker {
  const cluster = { managers: 1, workers: 3 };
  const typed = lines.map((type) => ({ at: '1s', on: 'manager1', type }));
  return {
    kind: 'begin',
    world: {
      kind: 'plan',
      plan: { swarmlab: 'plan', version: 1, seed: '1', cluster, lines: typed, until: '1m' },
    },
  };
}

/** What the terminal of manager1 shows. */
async function inNode(message: ToWorker): Promise<string> {
  const received: ToPage[] = [];
  await new Playground(
    (each) => received.push(each),
    () => 0,
  ).take(message);
  return received
    .flatMap((each) => (each.kind === 'output' && each.machine === 'manager1' ? each.text : []))
    .join('');
}

async function inBrowser(open: Open, message: ToWorker): Promise<string> {
  const page = await open('', {}, () => {
    window.Worker = class extends Worker {
      constructor(url: string | URL, options?: WorkerOptions) {
        super(url, options);
        window.worldWorker = this;
      }
    };
  });
  await page.getByRole('heading', { level: 1, name: 'All 5 tasks run.' }).waitFor();
  return await page.evaluate(
    ({ begin, firstLine }) =>
      new Promise<string>((resolve) => {
        window.worldWorker.addEventListener('message', ({ data }: MessageEvent<ToPage>) => {
          if (data.kind === 'notice') resolve(JSON.stringify(data.notice));
          if (data.kind !== 'output' || data.machine !== 'manager1') return;
          // The first picture is there before the worker has printed the first world's command.
          if (data.text !== '' && !data.text.includes(firstLine)) resolve(data.text);
        });
        window.worldWorker.postMessage(begin);
      }),
    { begin: message, firstLine: firstCommand },
  );
}

export async function compareAllPrograms(open: Open): Promise<void> {
  const installed = (await inNode(beginning(['ls /usr/bin']))).trimEnd().split('\n').slice(1);
  const covered = [...uses.map((line) => line.split(' ')[0]), ...stopping, ...doingNothing, ...notSimulated];
  expect(new Set(covered), 'each program needs a line in `uses`').toEqual(new Set(installed));

  // The path bypasses the builtins of the same names.
  const lines = [...uses, ...doingNothing].map((line) => `/usr/bin/${line}; echo "exit code $?"`);
  const stops = stopping.map((name, i) => `ssh worker${(i % 3) + 1} ${name}`);
  const message = beginning([setup, ...lines, ...stops]);
  const expected = await inNode(message);
  expect(expected.match(/exit code \d+/g)).toEqual(lines.map(() => 'exit code 0'));
  expect(expected).not.toMatch(/internal error|not supported|not found/);
  expect(await inBrowser(open, message)).toBe(expected);
}
