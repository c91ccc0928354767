export { formatProductVersion, type ProductVersion, productVersion } from './product-version.ts';
