// Unpacking the layers of an image, also hostile ones.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "sim/base/rng.h"
#include "sim/programs/servers/image/archive.h"
#include "sim/programs/servers/image/layer.h"
#include "sim/programs/servers/image/manifest.h"
#include "tests/cli/command_line.h"
#include "tests/support/images.h"
#include "tests/support/temporary_folder.h"

namespace seedbed::testing {
namespace {

using servers::ImageError;
using ::testing::HasSubstr;
using ::testing::ThrowsMessage;
using FileTree = std::map<std::string, std::string>;

class ImageLayer : public ::testing::Test {
 protected:
  void SetUp() override { write_bytes(folder_ / "outside/victim", "intact"); }
  void TearDown() override {
    EXPECT_EQ(tree("outside"), (FileTree{{"victim", "intact"}}));
    EXPECT_EQ(std::filesystem::hard_link_count(folder_ / "outside/victim"), 1U);
    EXPECT_LE(std::distance(std::filesystem::directory_iterator(folder_ / "."), {}), 3);
  }

  void apply(const std::vector<TarEntry>& entries, servers::UnpackBudget budget = {}) const {
    write_bytes(folder_ / "layer", tar_of(entries));
    unpack(budget);
  }
  void unpack(servers::UnpackBudget budget = {}) const {
    servers::apply_layer(folder_ / "layer", folder_ / "root", budget);
  }
  /// Maps each path to a file's contents, to "-> target" or to "/".
  FileTree tree(const std::string& top = "root") const {
    FileTree all;
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder_ / top)) {
      all[entry.path().lexically_relative(folder_ / top)] =
          entry.is_symlink()     ? "-> " + std::filesystem::read_symlink(entry).string()
          : entry.is_directory() ? "/"
                                 : slurp(entry.path());
    }
    return all;
  }

  TemporaryFolder folder_;
};

TEST_F(ImageLayer, ReplacesEntriesButMergesFolders) {
  apply(
      {{"a/old", "1"}, {"b/inner", "2"}, {"c", "3"}, {"d", "4"}, {"e", "d", TarEntry::kHardLink}});
  apply({{"./a/", "", TarEntry::kFolder},
         {"a/new", "5"},
         {"b", "6"},
         {"c", "", TarEntry::kFolder},
         {"d", "7"}});
  EXPECT_EQ(tree(), (FileTree{{"a", "/"},
                              {"a/old", "1"},
                              {"a/new", "5"},
                              {"b", "6"},
                              {"c", "/"},
                              {"d", "7"},
                              {"e", "4"}}));
}

TEST_F(ImageLayer, WhiteoutsHideOnlyLowerLayers) {
  apply({{"a/gone", "1"}, {"a/sub/gone", "2"}, {"b/gone", "3"}, {"c", "4"}, {"d", "5"}});
  apply(
      {{"a/sub/new", "6"}, {"a/.wh..wh..opq"}, {"a/late", "7"}, {".wh.b"}, {"c", "8"}, {".wh.c"}});
  EXPECT_EQ(tree(), (FileTree{{"a", "/"},
                              {"a/sub", "/"},
                              {"a/sub/new", "6"},
                              {"a/late", "7"},
                              {"c", "8"},
                              {"d", "5"}}));
}

TEST_F(ImageLayer, WritesThroughLinksOfTheImage) {
  apply({{"usr/lib", "", TarEntry::kFolder}, {"lib", "/usr/lib", TarEntry::kLink}});
  apply({{"lib/x", "1"}});
  EXPECT_EQ(tree(),
            (FileTree{{"usr", "/"}, {"usr/lib", "/"}, {"usr/lib/x", "1"}, {"lib", "-> /usr/lib"}}));
}

TEST_F(ImageLayer, DropsDevicesAndSetuidBits) {
  apply({{"null", "", TarEntry::kDevice}, {"su", "1", TarEntry::kFile, 06511}});
  EXPECT_EQ(tree(), (FileTree{{"su", "1"}}));
  EXPECT_EQ(std::filesystem::status(folder_ / "root/su").permissions(),
            std::filesystem::perms{0711});
}

TEST_F(ImageLayer, NothingLeavesTheRoot) {
  apply({{"../outside/victim", "1"},
         {"up", "../outside", TarEntry::kLink},
         {"up/other", "2"},
         {"file", folder_ / "outside/victim", TarEntry::kLink},
         {"file", "3"},
         {"far", folder_ / "outside", TarEntry::kLink}});
  EXPECT_EQ(tree()["outside/victim"] + tree()["outside/other"] + tree()["file"], "123");
  apply({{"far/.wh.victim"}, {"far/.wh..wh..opq"}});
  EXPECT_THROW(apply({{"hard", "far/victim", TarEntry::kHardLink}}), ImageError);
  EXPECT_THROW(apply({{".wh..."}}), ImageError);
  EXPECT_THROW(apply({{"loop", "loop", TarEntry::kLink}, {"loop/x", "4"}}), ImageError);
}

TEST_F(ImageLayer, RandomHostileLayersStayInTheRoot) {
  const std::vector<std::string> steps = {
      "a", "b", "..", "..", "outside", "victim", ".wh.a", ".wh.victim", ".wh..wh..opq", "."};
  constexpr TarEntry::Type kTypes[] = {TarEntry::kFile, TarEntry::kHardLink, TarEntry::kLink,
                                       TarEntry::kLink, TarEntry::kFolder};
  Rng rng(1);
  const auto path = [&] {
    std::string text = steps[rng.below(steps.size())];
    while (rng.below(2) == 0 && text.size() < 40) text += "/" + steps[rng.below(steps.size())];
    return text;
  };
  int applied = 0;
  for (int i = 0; i < 1'000; ++i) {
    std::vector<TarEntry> entries(3);
    for (TarEntry& entry : entries) {
      entry.path = path();
      entry.text = rng.below(3) == 0 ? folder_ / "outside" : path();
      entry.type = kTypes[rng.below(std::size(kTypes))];
    }
    try {
      apply(entries);
      ++applied;
    } catch (const ImageError&) {
      std::filesystem::remove_all(folder_ / "root");
    }
  }
  EXPECT_GT(applied, 200);
}

TEST_F(ImageLayer, StopsAtItsBudget) {
  const auto exceeds = ThrowsMessage<ImageError>(HasSubstr("exceeds the limit of 16 GiB"));
  EXPECT_THAT([&] { apply({{"big", std::string(200'000, 'x')}}, {.bytes = 100'000}); }, exceeds);
  EXPECT_LE(std::filesystem::file_size(folder_ / "root/big"), 100'000U);
  EXPECT_THAT([&] { apply({{"a/b/c/d/e"}}, {.entries = 3}); }, exceeds);
}

TEST_F(ImageLayer, ReadsCompressedLayersAndRefusesTruncatedOnes) {
  const std::string archive = tar_of({{"a", std::string(5'000, 'x')}});
  write_bytes(folder_ / "layer", archive);
  ASSERT_EQ(shell("cd " + folder_ / "." + " && gzip layer && mv layer.gz layer").code, 0);
  unpack();
  EXPECT_EQ(tree()["a"].size(), 5'000U);
  write_bytes(folder_ / "layer", archive.substr(0, 2'000));
  EXPECT_THAT([&] { unpack(); },
              ThrowsMessage<ImageError>(HasSubstr("not a complete tar archive")));
}

TEST_F(ImageLayer, ManifestsCannotNameOutsideFilesOrOtherPlatforms) {
  const auto parts = [&] { servers::parts_of_image(folder_ / "root"); };
  write_bytes(folder_ / "root/manifest.json", R"([{"Config": "../outside/victim", "Layers": []}])");
  EXPECT_THAT(parts, ThrowsMessage<ImageError>(HasSubstr("it lacks ../outside/victim")));
  write_bytes(folder_ / "root/manifest.json", R"([{"Config": 7}])");
  EXPECT_THAT(parts, ThrowsMessage<ImageError>(HasSubstr("invalid JSON")));
  write_bytes(folder_ / "root/config", image_config("null", "arm64"));
  EXPECT_THAT([&] { servers::read_image_config(folder_ / "root/config"); },
              ThrowsMessage<ImageError>(HasSubstr("got one for linux/arm64")));
}

}  // namespace
}  // namespace seedbed::testing
