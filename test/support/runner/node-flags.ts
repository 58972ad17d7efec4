/** The workers keep the cores busy, so threads of the collector only add work. Larger generations make it run less. */
export const FRUGAL_COLLECTOR = ['--single-threaded-gc', '--max-semi-space-size=64', '--initial-old-space-size=1024'];
