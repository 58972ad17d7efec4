import {
  type BigIntStats,
  closeSync,
  fstatSync,
  fsync,
  ftruncateSync,
  openSync,
  readSync,
  type Stats,
  writeSync,
} from 'node:fs';

const CLOSED = -1;

/**
 * A file's descriptor. Each call but `sync` is synchronous, because it is several times shorter than the trip through
 * Node's thread pool that a `FileHandle` makes.
 */
export class OpenFile {
  #descriptor: number;

  /** A new file can be read by its owner alone. Throws the system's error. */
  constructor(path: string, flags: number | string) {
    this.#descriptor = openSync(path, flags, 0o600);
  }

  stat(): Stats {
    return fstatSync(this.#descriptor);
  }

  /** With times in nanoseconds. */
  exactStat(): BigIntStats {
    return fstatSync(this.#descriptor, { bigint: true });
  }

  /** Fills the buffer from `position`, and returns the part that it filled. That is shorter only at the file's end. */
  readInto(buffer: Buffer, position: number): Buffer {
    let filled = 0;
    while (filled < buffer.length) {
      const count = readSync(this.#descriptor, buffer, filled, buffer.length - filled, position + filled);
      if (count === 0) break;
      filled += count;
    }
    return buffer.subarray(0, filled);
  }

  read(start: number, end: number): Buffer {
    return this.readInto(Buffer.allocUnsafe(end - start), start);
  }

  write(bytes: Uint8Array): void {
    for (let written = 0; written < bytes.length;) written += writeSync(this.#descriptor, bytes, written);
  }

  truncate(size: number): void {
    ftruncateSync(this.#descriptor, size);
  }

  /** Waits for the disk. */
  sync(): Promise<void> {
    return new Promise((resolve, reject) => fsync(this.#descriptor, (error) => (error ? reject(error) : resolve())));
  }

  /** The system may give the number to another file, so a later call must not use it. */
  close(): void {
    const descriptor = this.#descriptor;
    this.#descriptor = CLOSED;
    if (descriptor !== CLOSED) closeSync(descriptor);
  }

  [Symbol.dispose](): void {
    this.close();
  }
}
