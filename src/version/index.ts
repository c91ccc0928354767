export {
  CREATED_WITH,
  formatProductVersion,
  type ProductVersion,
  productVersion,
  withProductVersion,
} from './product-version.ts';
