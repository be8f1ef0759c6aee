// A valgrind tool that counts the instructions of a process and of all that it forks.
//
// Each process appends what it has executed since its last entry to the file of --counts, as a
// 64-bit number. It does so before each system call, so a child does not inherit its parent's count
// and a worker that ends by SIGKILL is counted. Cachegrind gets both wrong, and is slower.
#include <pub_tool_basics.h>
#include <pub_tool_libcassert.h>
#include <pub_tool_libcbase.h>
#include <pub_tool_libcfile.h>
#include <pub_tool_libcprint.h>
#include <pub_tool_machine.h>
#include <pub_tool_options.h>
#include <pub_tool_tooliface.h>
#include <pub_tool_vki.h>

// The most that is lost, roughly, if a process is killed while it computes.
static constexpr ULong kMostUnsaved = 1'000'000;

static const HChar* counts_file;
static ULong unsaved;

static void save() {
  // The file does not stay open, because the program may close or reuse any descriptor.
  const Int file = VG_(fd_open)(counts_file, VKI_O_WRONLY | VKI_O_APPEND, 0);
  tl_assert(file >= 0);
  const Int written = VG_(write)(file, &unsaved, sizeof unsaved);
  tl_assert(written == sizeof unsaved);
  VG_(close)(file);
  unsaved = 0;
}

static void add_to_count(IRSB* block, ULong instructions) {
  if (instructions == 0) return;
  const IRTemp before = newIRTemp(block->tyenv, Ity_I64), after = newIRTemp(block->tyenv, Ity_I64);
  IRExpr* const address = mkIRExpr_HWord((HWord)&unsaved);
  IRExpr* const amount = IRExpr_Const(IRConst_U64(instructions));
  addStmtToIRSB(block, IRStmt_WrTmp(before, IRExpr_Load(Iend_LE, Ity_I64, address)));
  addStmtToIRSB(block, IRStmt_WrTmp(after, IRExpr_Binop(Iop_Add64, IRExpr_RdTmp(before), amount)));
  addStmtToIRSB(block, IRStmt_Store(Iend_LE, address, IRExpr_RdTmp(after)));
}

static IRSB* instrument(VgCallbackClosure*, IRSB* original, const VexGuestLayout*,
                        const VexGuestExtents*, const VexArchInfo*, IRType, IRType) {
  IRSB* const block = deepCopyIRSBExceptStmts(original);
  ULong instructions = 0;
  for (Int i = 0; i < original->stmts_used; ++i) {
    IRStmt* const statement = original->stmts[i];
    if (statement->tag == Ist_IMark) ++instructions;
    if (statement->tag == Ist_Exit) {
      add_to_count(block, instructions);
      instructions = 0;
    }
    addStmtToIRSB(block, statement);
  }
  add_to_count(block, instructions);
  return block;
}

static void before_system_call(ThreadId, UInt, UWord*, UInt) { save(); }
static void after_system_call(ThreadId, UInt, UWord*, UInt, SysRes) {}
static void after_time_slice(ThreadId, ULong) {
  if (unsaved > kMostUnsaved) save();
}
static void finish(Int) { save(); }

static Bool read_option(const HChar* option) { return VG_STR_CLO(option, "--counts", counts_file); }
static void print_usage() { VG_(printf)("    --counts=FILE    an existing file to append to\n"); }

static void start() {
  tl_assert(counts_file != nullptr);
  // Chasing merges both sides of a branch into one block, whose instructions would all be counted.
  VG_(clo_vex_control).guest_chase = False;
}

static void describe() {
  VG_(details_name)("count");
  VG_(details_description)("an instruction counter");
  VG_(details_copyright_author)("");
  VG_(details_bug_reports_to)("Seedbed");
  VG_(basic_tool_funcs)(start, instrument, finish);
  VG_(needs_command_line_options)(read_option, print_usage, print_usage);
  VG_(needs_syscall_wrapper)(before_system_call, after_system_call);
  VG_(track_stop_client_code)(after_time_slice);
}

VG_DETERMINE_INTERFACE_VERSION(describe)
