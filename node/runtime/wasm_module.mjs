export { default } from './copartition.wasm'
