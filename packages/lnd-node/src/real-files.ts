export { ForeignFilesError, protectRealFiles } from "./host/protect-real-files.ts";
