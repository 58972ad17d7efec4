import { expect, test } from 'vitest';
import { become, findings, firstRun, openOn } from '../../inventory/support/lived-in/first-run.ts';
import { PROJECT, Project } from '../../inventory/support/lived-in/project.ts';
import { addRecord, HERITAGE } from '../../inventory/support/lived-in/tools.ts';

function zone(): Project {
  const project = new Project();
  project.addShort('person', 'dns', `${PROJECT}/managedZones/acme`, { dnsName: 'acme.example.', description: 'Shop' });
  const values = { A: '203.0.113.9', AAAA: '2001:db8::1', CNAME: 'lb.example.', MX: '10 mail.example.' };
  const add = (maker: 'person' | 'manager', host: string, type: keyof typeof values, ...entries: string[]) => {
    addRecord(project, maker, host, type, values[type]);
    for (const entry of entries) addRecord(project, 'manager', entry, 'TXT', HERITAGE);
  };
  add('manager', 'old', 'A', 'old');
  add('person', 'old', 'MX');
  add('manager', 'both', 'A', 'both', 'a-both');
  add('person', 'both', 'AAAA');
  add('manager', 'docs', 'CNAME', 'k8s.cname-docs');
  add('manager', 'blog', 'CNAME', 'external-dns-blog');
  add('manager', 'data-www', 'A', 'data-www');
  add('person', 'www', 'A');
  add('manager', 'mail', 'A');
  addRecord(project, 'person', 'mail', 'TXT', HERITAGE, '"v=spf1 -all"');
  addRecord(project, 'manager', '_acme-challenge', 'TXT', '"token"');
  add('person', '_acme-challenge.www', 'CNAME');
  return project;
}

test("of a zone's records, only those that a tool has marked are left out", async () => {
  const { cloud, claimed } = await firstRun(await openOn(zone()));
  const byPeople = [...zone().resources].flatMap(([key, { maker }]) => (maker === 'person' ? key : []));
  expect(claimed.filter((key) => key.startsWith('//dns/')).sort()).toEqual(byPeople.sort());
  expect(await findings(cloud)).toEqual([]);
});

test('an adopted record that external-dns has changed is to be forgotten', async () => {
  const { cloud } = await firstRun(await openOn(zone()), '--kind dns.managedZones.rrsets --no-short');
  const project = zone();
  project.set('/both.acme.example./A', 'rrdatas', ['203.0.113.10']);
  await become(cloud, project);
  expect((await cloud.report('drift playbook.yaml')).diagnostics).toContainEqual(
    expect.objectContaining({ code: 'MANAGED_ELSEWHERE', detail: expect.stringContaining('external-dns') }),
  );
});
