// Rows of the table of well-known images: operating systems and compilers.

import { type Build, runs, withBashOrNc } from './row.ts';

const compiler: Build = { ...runs('bash'), variants: [[/alpine/, runs('/bin/sh')]] };

/**
 * Base images are of no kind: what they are depends on their command. The sources on GitHub are
 * alpinelinux/docker-alpine, docker-library/busybox, docker-library/golang, docker-library/ruby, rust-lang/docker-rust,
 * tianon/docker-bash and CentOS/sig-cloud-instance-images, and docker-library/repo-info/repos/NAME/local for
 * the others.
 */
export const baseBuilds: Readonly<Record<string, Build>> = {
  'library/alpine': {
    ...runs('/bin/sh'),
    contents: 'alpine',
    variants: [[/^3\.(?:\d|10)(?:\.|$)/, { contents: 'old-alpine' }]],
  },
  'library/busybox': { ...runs('sh'), contents: 'busybox' },
  'library/almalinux': runs('/bin/bash'),
  'library/amazonlinux': runs('/bin/bash'),
  'library/archlinux': runs('/usr/bin/bash'),
  'library/bash': runs('bash'),
  'library/buildpack-deps': runs('bash'),
  'library/centos': runs('/bin/bash'),
  'library/debian': runs('bash'),
  'library/fedora': runs('/bin/bash'),
  'library/gcc': runs('bash'),
  'library/oraclelinux': runs('/bin/bash'),
  'library/photon': runs('/bin/bash'),
  'library/rockylinux': runs('/bin/bash'),
  'library/ubuntu': runs('/bin/bash'),
  'library/golang': compiler,
  'library/rust': compiler,
  'library/ruby': { ...runs('irb'), ...withBashOrNc },
};
