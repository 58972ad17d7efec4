// Yandex Cloud's prices for Russia, in roubles with VAT for an hour. They are kept by hand, from the services' pricing
// pages in yandex-cloud/docs (CC BY 4.0). Their date is in catalogue.ts and in docs/reference/formats.md.

import type { PriceTable } from '../../../core/prices/catalogue.ts';

const HOURS = 720;

/** A unit's name is its row and its key. A number as a key is one core with that guaranteed share. Sizes are in GiB. */
const HOURLY: Readonly<Record<string, Readonly<Record<string, number>>>> = {
  'standard-v1': { 5: 0.35, 20: 0.99, 100: 1.26, ram: 0.44 },
  'standard-v2': { 5: 0.1897, 20: 0.58, 50: 0.85, 100: 1.41, ram: 0.3676 },
  'standard-v3': { 20: 0.52, 50: 0.75, 100: 1.24, ram: 0.33 },
  'standard-v4a': { 20: 0.53, 50: 0.77, 100: 1.26, ram: 0.3381 },
  'highfreq-v3': { 100: 2.08, ram: 0.3794 },
  'highfreq-v4a': { 20: 0.51, 50: 1.28, 100: 2.56, ram: 0.4697 },
  'gpu-standard-v1': { 100: 1.17, ram: 0.4083, gpu: 261.28 },
  'gpu-standard-v2': { 100: 1.24, ram: 0.3246, gpu: 261.28 },
  'gpu-standard-v3': { 100: 0.9882, ram: 0.3074, gpu: 408.12 },
  'standard-v3-t4': { 100: 1.15, ram: 0.3074, gpu: 70.27 },
  'standard-v3-t4i': { 100: 1.15, ram: 0.3074, gpu: 158.11 },
  'preemptible standard-v1': { 5: 0.2148, 20: 0.3053, 100: 0.38, ram: 0.1357 },
  'preemptible standard-v2': { 5: 0.1185, 20: 0.1897, 50: 0.26, 100: 0.3794, ram: 0.083 },
  'preemptible standard-v3': { 20: 0.166, 50: 0.2371, 100: 0.34, ram: 0.083 },
  'preemptible standard-v4a': { 20: 0.169, 50: 0.24, 100: 0.35, ram: 0.0845 },
  'preemptible highfreq-v4a': { 20: 0.1536, 50: 0.38, 100: 1.79, ram: 0.14 },
  'preemptible gpu-standard-v1': { 100: 0.356, ram: 0.1256, gpu: 65.34 },
  'preemptible gpu-standard-v2': { 100: 0.335, ram: 0.0733, gpu: 65.34 },
  'preemptible gpu-standard-v3': { 100: 0.3952, ram: 0.1207, gpu: 163.25 },
  'preemptible standard-v3-t4': { 100: 0.3184, ram: 0.0768, gpu: 17.56 },
  'preemptible standard-v3-t4i': { 100: 1.15, ram: 0.3074, gpu: 21.09 },
  disk: {
    'network-hdd': 0.0048,
    'network-ssd': 0.0199,
    'network-ssd-nonreplicated': 0.0147,
    'network-ssd-io-m3': 0.0332,
  },
  stored: { snapshot: 0.0051, image: 0.0051 },
  network: { address: 0.26352, reservation: 0.34038, gateway: 0.39528, balancer: 0.92 },
  master: { 100: 1.76, ram: 0.46 },
  // By the generation in the name of a host class.
  'postgresql 2': { 50: 1.0892, 100: 2.08, ram: 0.5649 },
  'postgresql 3': { 100: 1.8792, ram: 0.5072 },
  'postgresql 4a': { 100: 1.8792, ram: 0.5072 },
  'postgresql 4af': { 100: 3.65, ram: 0.7145 },
  postgresql: {
    'network-hdd': 0.0052,
    'network-ssd': 0.0218,
    'network-ssd-nonreplicated': 0.0147,
    'network-ssd-io-m3': 0.0365,
    'local-ssd': 0.0198,
    address: 0.2766,
  },
};

const MONTHLY = new Map(
  Object.entries(HOURLY).flatMap(([row, prices]) =>
    Object.entries(prices).map(([key, price]): [string, number] => [`${row} ${key}`, price * HOURS]),
  ),
);

export const table: PriceTable = {
  priceOf: (unit, place) => (place.startsWith('ru-') ? (MONTHLY.get(unit) ?? null) : null),
};
