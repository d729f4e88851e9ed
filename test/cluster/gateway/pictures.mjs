// PNG files for the tests and the benchmark.
// @ts-check
import { randomBytes } from "node:crypto";
import { deflateSync } from "node:zlib";

const CRC_TABLE = Uint32Array.from ({ length: 256 }, (_, value) => {
  for (let bit = 0; bit < 8; bit++)
    value = (value >>> 1) ^ (value & 1 ? 0xedb88320 : 0);
  return value;
});

/** @param {number} value */
function u32 (value) {
  const bytes = Buffer.alloc (4);
  bytes.writeUInt32BE (value >>> 0);
  return bytes;
}

/** @param {string} type @param {Buffer} data */
function chunk (type, data) {
  const body = Buffer.concat ([Buffer.from (type), data]);
  return Buffer.concat ([u32 (data.length), body, u32 (~body.reduce ((crc, byte) => CRC_TABLE[(crc ^ byte) & 0xff] ^ (crc >>> 8), -1))]);
}

/** Grey noise, which does not compress: about one byte a pixel. @param {number} width @param {number} height */
export function png (width, height) {
  const rows = randomBytes ((width + 1) * height);
  for (let y = 0; y < height; y++)
    rows[y * (width + 1)] = 0; // no filter
  return Buffer.concat ([Buffer.from ("89504e470d0a1a0a", "hex"),
    chunk ("IHDR", Buffer.concat ([u32 (width), u32 (height), Buffer.from ([8, 0, 0, 0, 0])])),
    chunk ("IDAT", deflateSync (rows, { level: 0 })), chunk ("IEND", Buffer.alloc (0))]);
}

/** The same picture with a text that says where it was taken. @param {Buffer} file */
export const located = file =>
  Buffer.concat ([file.subarray (0, 33), chunk ("tEXt", Buffer.from ("Location\u000054.4863 N")), file.subarray (33)]);
