import { expect, it } from 'vitest';
import { keepsMeaning } from '../../../../../src/providers/google/generic/merge/meaning.ts';

const IMAGES = 'projects/debian-cloud/global/images';
const LINK = 'https://www.googleapis.com/compute/v1/';

it.each([
  ['Key', 'key'],
  ['mail.example', 'mail.example.'],
  ['80', '80-80'],
  ['10.0.0.1', '10.0.0.1/32'],
  ['0  9 * * MON', '0 9 * * mon'],
  ['1.34', '1.34.8-gke.1278000'],
  ['auto', '10.20.30.16/28'],
  ['UTC', 'Etc/UTC'],
  ['1Gi', '1024Mi'],
  ['1h30m', '5400s'],
  ['every 5 mins', 'every 5 minutes'],
  ['severity>=ERROR  AND a=b', 'severity >= ERROR AND a = "b"'],
  ['0 issue ca.example', '0 issue "ca.example"'],
  ['2001:0DB8:0:0:0:0:0:1', '2001:db8::1'],
  ['{"b": 1, "a": false}', '{"b":1,"c":"default"}'],
  [`${IMAGES}/family/debian-11`, `${LINK}${IMAGES}/debian-11-bullseye-v20231010`],
  ['projects/p/global/zones/us-central1-a', `${LINK}projects/p/zones/us-central1-a`],
  ['projects/p/global/networks/main', 'main'],
  ['projects/p/topics/t', 'projects/7/topics/t'],
])('%j may be spelt %j', (sent, answered) => expect(keepsMeaning({ path: 'x', sent, answered })).toBe(true));

it.each([
  ['v=spf1 -all', '"v=spf1" "-all"'],
  ['v=spf1 -all', 'v=spf1 ~all'],
  ['two words', 'twowords'],
  ['a long description', 'a long'],
  ['europe-west1', 'europe-west10'],
  ['1.30.5', '1.30.8'],
  ['10.0.0.0/8', '10.0.0.0/16'],
  ['10.0.0.0/8', '10.0.0.0/8,0.0.0.0/0'],
  ['severity>=ERROR', 'severity>ERROR'],
  ['a=b', 'NOT a=b'],
  ['1Gi', '1G'],
  ['10.0.0.1', '10.0.0.1/8'],
  ['0 9 * * 1', '0 9 * * 1-5'],
  ['severity>=ERROR', 'severity>=ERROR AND resource.type:gce'],
  ['2001:db8::1', '2001:db8::1:0'],
  ['{"allow": ["a"]}', '{"allow": ["a", "b"]}'],
  ['app@p.iam.gserviceaccount.com', 'projects/p/serviceAccounts/7-compute@developer.gserviceaccount.com'],
  ['projects/p/topics/t', 'projects/q/topics/t'],
  ['projects/p/topics/t', 'projects/p/topics/u'],
  ['https://shop.example/in', 'http://shop.example/in'],
])('%j does not mean %j', (sent, answered) => expect(keepsMeaning({ path: 'x', sent, answered })).toBe(false));
