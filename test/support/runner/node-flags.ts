/**
 * Node 20 has no cheap optimiser, and by default its costly one takes a third of a worker's CPU time. These flags make
 * it start later, and keep its work. Later versions refuse the first of them.
 */
const FRUGAL_OPTIMISER = process.versions.node.startsWith('20.')
  ? ['--interrupt-budget=1000000', '--no-turbo-inlining', '--no-flush-bytecode', '--retain-maps-for-n-gc=100']
  : [];

/** The workers keep the cores busy, so threads of the collector only add work. Larger generations make it run less. */
export const FRUGAL_COLLECTOR = ['--single-threaded-gc', '--max-semi-space-size=64', '--initial-old-space-size=1024'];

export const WORKER_FLAGS = [...FRUGAL_COLLECTOR, ...FRUGAL_OPTIMISER];
