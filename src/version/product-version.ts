/** Set by the bundler to a hash of the build's input files, so the same files always get the same ID. */
declare const BUNDLED_BUILD_ID: string | undefined;

export interface ProductVersion {
  readonly version: string;
  /** Eight hexadecimal digits, or `source` if the code runs without having been built. */
  readonly build: string;
}

export const productVersion: ProductVersion = {
  // A test keeps this equal to the version in package.json.
  version: '1.2.0',
  build: typeof BUNDLED_BUILD_ID === 'string' ? BUNDLED_BUILD_ID : 'source',
};

/** Returns a text such as `1.0.0+3f9a12bc`, which is the Semantic Versioning notation for a build. */
export const formatProductVersion = ({ version, build }: ProductVersion = productVersion): string =>
  `${version}+${build}`;

/** The label for an exported file that is not JSON. */
export const CREATED_WITH = `Created with Cluster Room ${formatProductVersion()}`;

/** Labels the contents of an exported file. The label is for people, and readers of the file ignore it. */
export const withProductVersion = <T extends object>(file: T) => ({
  createdWith: formatProductVersion(),
  ...file,
});
