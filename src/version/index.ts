export {
  formatProductVersion,
  type ProductVersion,
  productVersion,
  withProductVersion,
} from './product-version.ts';
